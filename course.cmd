@echo off
rem Runs the course's tools, and builds them first if they have changed. Try: .\course --help
setlocal DisableDelayedExpansion
for %%h in ("%~dp0.") do set "here=%%~fh"
call "%here%\coursekit\launcher\find-jdk25.cmd"
if errorlevel 1 exit /b 1
call "%here%\coursekit\launcher\collector.cmd" export
set "java=%jdk%\bin\java.exe"
rem The doctor has to work when the build does not.
if not "%~1"=="doctor" goto check
"%java%" "%here%\coursekit\Doctor.java" "%here%"
exit /b %errorlevel%

:check
set "tools=%here%\coursekit\lessons\target"
"%java%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "%tools%\classes" dev.rediscover.tools.cli.ToolsJar "%here%" 2>nul
if not errorlevel 1 goto run
echo Building the course's tools ... 1>&2
setlocal
cd /d "%here%"
"%java%" -XX:TieredStopAtLevel=1 coursekit\launcher\QuietMaven.java mvn.cmd -pl coursekit/lessons,week01-cache process-test-classes -Dmaven.test.skip -Pclass-path 1>&2
if errorlevel 1 goto failed
endlocal
"%java%" -cp "%tools%\classes" dev.rediscover.tools.cli.ToolsJar "%here%" built
if errorlevel 1 exit /b 1

:run
rem One line, because cmd reads this file as it goes and "update" may replace it.
"%java%" "@%here%\coursekit\launcher\course.args" "-XX:SharedArchiveFile=%tools%\course\course.jsa" "-Dcourse.root=%here%" -jar "%tools%\course\course.jar" %* & if errorlevel 2 (exit /b 2) else if errorlevel 1 (exit /b 1) else (exit /b 0)

:failed
echo The build failed. To check your setup: .\course doctor 1>&2
exit /b 1
