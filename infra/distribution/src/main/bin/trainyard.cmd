@echo off
rem Starts the Trainyard installation that contains this script.
setlocal DisableDelayedExpansion
for %%f in ("%~dp0..") do set "TY_HOME=%%~ff"
rem An installation package contains its own Java.
for %%f in ("%~dp0..\..") do set "TY_JAVA=%%~ff\runtime\bin\java.exe"
if not defined TRAINYARD_JAVA if exist "%TY_JAVA%" goto start

set "TY_JAVA=java"
if defined JAVA_HOME set "TY_JAVA=%JAVA_HOME%\bin\java.exe"
if defined TRAINYARD_JAVA set "TY_JAVA=%TRAINYARD_JAVA%"
rem This only loads the main class, which an older Java cannot.
"%TY_JAVA%" --dry-run -cp "%TY_HOME%\lib\cli\*" io.trainyard.cli.Main >nul 2>nul
if "%errorlevel%"=="0" goto start
echo Trainyard needs Java 25 or later, and "%TY_JAVA%" is missing or older: install a JDK and set JAVA_HOME to it. 1>&2
exit /b 1

:start
"%TY_JAVA%" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmx256m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -cp "%TY_HOME%\lib\cli\*" io.trainyard.cli.Main %*
exit /b %errorlevel%
