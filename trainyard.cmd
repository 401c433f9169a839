@echo off
rem Runs Trainyard from its sources. Builds it first if there is no build.
setlocal
set "TY_ROOT=%~dp0"
set "TY_JAVA=java"
if defined JAVA_HOME set "TY_JAVA=%JAVA_HOME%\bin\java"
set "TY_NETWORK=%USERPROFILE%\.m2\trainyard"
if not exist "%TY_ROOT%infra\distribution\target\trainyard\BUILT" (
  echo Building Trainyard. The first build takes 1 to 2 minutes ... 1>&2
  "%TY_JAVA%" "%TY_ROOT%.mvn\CompanyNetwork.java" "%TY_NETWORK%" || exit /b 1
  pushd "%TY_ROOT%"
  call mvnw.cmd -Dquick -Dmaven.test.skip=true --global-settings "%TY_NETWORK%\settings.xml" "-Djavax.net.ssl.trustStore=%TY_NETWORK%\authorities.jks" package 1>&2
  if errorlevel 1 (
    popd
    echo The build failed. 1>&2
    exit /b 1
  )
  popd
)
call "%TY_ROOT%infra\distribution\target\trainyard\bin\trainyard.cmd" %*
exit /b %errorlevel%
