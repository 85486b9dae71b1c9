@echo off
rem Starts Rediscover with the JVM options in conf\jvm-flags. --help lists the arguments.
rem
rem   JAVA_HOME                        Java 25 or later, unless the archive has a runtime directory
rem   JAVA_OPTS, REDISCOVER_JVM_OPTS   JVM options that override the defaults, such as -Xmx2g
setlocal DisableDelayedExpansion
set "INSTALL_DIR=%~dp0.."

set "JAVA_EXE=%INSTALL_DIR%\runtime\bin\java.exe"
if exist "%JAVA_EXE%" goto found
if not defined JAVA_HOME goto searchPath
set "JAVA_EXE=%JAVA_HOME:"=%\bin\java.exe"
call :isJava25 && goto found
:searchPath
set "JAVA_EXE=java.exe"
call :isJava25 && goto found
echo rediscover: Java 25 or later was not found. Install it, or set JAVA_HOME. 1>&2
exit /b 1

:found
call "%INSTALL_DIR%\libexec\collector.cmd" server
"%JAVA_EXE%" "@%INSTALL_DIR%\conf\jvm-flags" -Drediscover.command=rediscover %JAVA_OPTS% %REDISCOVER_JVM_OPTS% %collector_options% -cp "%INSTALL_DIR%\rediscover.jar" dev.rediscover.launcher.Main %*
exit /b %ERRORLEVEL%

:isJava25
"%JAVA_EXE%" -version 2>&1 | findstr /r /c:"version .2[5-9]" /c:"version .[3-9][0-9]" >nul
exit /b %ERRORLEVEL%
