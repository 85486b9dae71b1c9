@echo off
rem The Windows counterpart of collector.sh. Sets collector_options to JVM options that select only the last
rem garbage collector that the user names, or to nothing if there is none.
rem
rem   collector.cmd server   also looks in JAVA_OPTS and REDISCOVER_JVM_OPTS
rem   collector.cmd export   also appends the options to _JAVA_OPTIONS, which every descendant JVM reads last
setlocal DisableDelayedExpansion
rem The user's quotes are removed, so that ours protect characters such as pipes and parentheses.
set "options=none"
if not defined JAVA_TOOL_OPTIONS goto launcherOptions
set "options=%options% %JAVA_TOOL_OPTIONS:"=%"
:launcherOptions
if not defined JDK_JAVA_OPTIONS goto javaOpts
set "options=%options% %JDK_JAVA_OPTIONS:"=%"
:javaOpts
if not "%~1"=="server" goto lastOptions
if not defined JAVA_OPTS goto serverOptions
set "options=%options% %JAVA_OPTS:"=%"
:serverOptions
if not defined REDISCOVER_JVM_OPTS goto lastOptions
set "options=%options% %REDISCOVER_JVM_OPTS:"=%"
:lastOptions
if not defined _JAVA_OPTIONS goto search
set "options=%options% %_JAVA_OPTIONS:"=%"

:search
set "collector="
for %%o in ("%options: =" "%") do (
  for %%c in (Serial Parallel G1 Z Shenandoah Epsilon) do (
    if "%%~o"=="-XX:+Use%%cGC" set "collector=%%c"
    if "%%~o"=="-XX:-Use%%cGC" call :deselect %%c
  )
)
set "options="
if defined collector set "options=-XX:-UseSerialGC -XX:-UseParallelGC -XX:-UseG1GC -XX:-UseZGC -XX:-UseShenandoahGC -XX:+Use%collector%GC"
endlocal & set "collector_options=%options%"

if not "%~1"=="export" exit /b 0
if not defined collector_options exit /b 0
set "_JAVA_OPTIONS=%_JAVA_OPTIONS% %collector_options%"
exit /b 0

:deselect
if "%collector%"=="%1" set "collector="
exit /b 0
