@echo off
rem Starts the Trainyard installation that contains this script.
setlocal
set "TY_HOME=%~dp0.."
set "TY_JAVA=java"
if defined JAVA_HOME set "TY_JAVA=%JAVA_HOME%\bin\java"
rem An installation package contains its own Java.
if exist "%TY_HOME%\..\runtime\bin\java.exe" set "TY_JAVA=%TY_HOME%\..\runtime\bin\java"
"%TY_JAVA%" -version 2>&1 | findstr /r /c:"version .1[7-9]" /c:"version .[2-9][0-9]" >nul
if errorlevel 1 (
  echo Trainyard needs Java 17 or later: install a JDK and set JAVA_HOME to it. 1>&2
  exit /b 1
)
"%TY_JAVA%" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m -Djdk.console=java.base -cp "%TY_HOME%\lib\cli\*" io.trainyard.cli.Main %*
exit /b %errorlevel%
