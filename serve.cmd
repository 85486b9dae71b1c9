@echo off
rem serve [redis.conf] [flags]: ./serve for Windows, without the AOT cache. serve --help lists the flags.
rem
rem   REDISCOVER_JVM_OPTS, JAVA_OPTS   flags for the JVM, after those of final\jvm-flags: -Xmx2g
rem   REDISCOVER_BUILD                 options for the build: -Dlayers=mine builds it on your own weeks
setlocal DisableDelayedExpansion
set "here=%~dp0"
call "%here%coursekit\launcher\find-jdk25.cmd"
if errorlevel 1 exit /b 1

if "%REDISCOVER_PREPARED%"=="yes" goto start
setlocal
call "%here%coursekit\launcher\collector.cmd" export
"%jdk%\bin\java.exe" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "%here%coursekit\launcher\BuildServer.java" "%here%." <nul
if not "%ERRORLEVEL%"=="0" exit /b 1
endlocal

:start
call "%here%coursekit\launcher\collector.cmd" server
"%jdk%\bin\java.exe" "@%here%final\jvm-flags" "-Drediscover.data=%here%data" -Drediscover.command=.\serve %JAVA_OPTS% %REDISCOVER_JVM_OPTS% %collector_options% -cp "%here%final\target\rediscover.jar" dev.rediscover.launcher.Main %*
exit /b %ERRORLEVEL%
