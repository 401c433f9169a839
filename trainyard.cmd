@echo off
rem Runs Trainyard from its sources. Builds it first if there is no build, or it is that of another commit.
rem No path stands within parentheses here, because one such as "Program Files (x86)" would end the block.
setlocal DisableDelayedExpansion
set "TY_ROOT=%~dp0"
set "TY_BUILT=%~dp0infra\distribution\target\trainyard"
set "TY_NETWORK=%USERPROFILE%\.m2\trainyard"
if defined MAVEN_USER_HOME set "TY_NETWORK=%MAVEN_USER_HOME%\trainyard"

set "TY_JDK="
if defined JAVA_HOME call :accept "%JAVA_HOME%"
for %%j in (javac.exe) do if not "%%~$PATH:j"=="" call :accept "%%~$PATH:j\..\.."
for %%v in ("Eclipse Adoptium" Microsoft Java "Amazon Corretto" Zulu BellSoft) do call :search "%ProgramFiles%\%%~v"
call :search "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :search "%USERPROFILE%\.jdks"
if defined TY_JDK set "JAVA_HOME=%TY_JDK%"

set "TY_COMMIT=none"
pushd "%TY_ROOT%"
for /f %%c in ('git rev-parse HEAD 2^>nul') do set "TY_COMMIT=%%c"
popd
if not exist "%TY_BUILT%\BUILT" goto build
if exist "%TY_BUILT%\..\built-%TY_COMMIT%" goto run
rem A running Trainyard must be stopped before its jars can be replaced.
if "%~1"=="down" goto run

:build
if not defined TY_JDK goto no_jdk
rem Windows does not rename a folder whose files are in use.
if exist "%TY_BUILT%\old-lib" rmdir /s /q "%TY_BUILT%\old-lib"
if exist "%TY_BUILT%\lib" ren "%TY_BUILT%\lib" old-lib 2>nul
if exist "%TY_BUILT%\lib" goto running
echo Building Trainyard. The first build takes a few minutes ... 1>&2
pushd "%TY_ROOT%"
rem Deletes the old jars, because a changed pom may use other versions.
for %%m in (infra\cli worker-node\node desktop-app) do if exist %%m\target\lib rmdir /s /q %%m\target\lib
if exist "%TY_BUILT%" rmdir /s /q "%TY_BUILT%"
if exist infra\distribution\target\built-* del infra\distribution\target\built-*
"%JAVA_HOME%\bin\java.exe" .mvn\CompanyNetwork.java "%TY_NETWORK%"
if not "%errorlevel%"=="0" goto failed
call .\mvnw.cmd -B -Dmaven.test.skip=true --global-settings "%TY_NETWORK%\settings.xml" "-Djavax.net.ssl.trustStore=%TY_NETWORK%\authorities.jks" package 1>&2
if not "%errorlevel%"=="0" goto failed
popd
echo.>"%TY_BUILT%\..\built-%TY_COMMIT%"

:run
rem "call" expands its line twice. Only the second time brings the arguments, so that their percent signs stay.
set TY_ARGUMENTS=%*
call "%TY_BUILT%\bin\trainyard.cmd" %%TY_ARGUMENTS%%
exit /b %errorlevel%

:no_jdk
echo Trainyard needs a JDK 25 for its build. Install one with: winget install EclipseAdoptium.Temurin.25.JDK 1>&2
exit /b 1

:running
echo The sources have changed, but Trainyard is running. Close its window, type "trainyard down", and try again. 1>&2
exit /b 1

:failed
popd
echo The build failed. In a company's network, see docs\operate\install.md. 1>&2
exit /b 1

:search
if defined TY_JDK exit /b
for /d %%d in ("%~1\*") do call :accept "%%~d"
exit /b

rem Takes the first folder that has a JDK 25 or later.
:accept
if defined TY_JDK exit /b
if not exist "%~f1\bin\javac.exe" exit /b
if not exist "%~f1\release" exit /b
set "TY_VERSION=0"
for /f "usebackq tokens=1,2 delims==.-" %%a in ("%~f1\release") do if "%%a"=="JAVA_VERSION" set "TY_VERSION=%%b"
set "TY_VERSION=%TY_VERSION:"=%"
if %TY_VERSION% geq 25 set "TY_JDK=%~f1"
exit /b
