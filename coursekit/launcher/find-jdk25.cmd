@echo off
rem The Windows counterpart of find-jdk25.sh. A batch file calls it to set jdk to the home of a JDK 25
rem or later, and --print also prints that home. If there is none, it says how to install one and fails.
setlocal DisableDelayedExpansion
set "jdk="
set "newest=999"

if not defined JAVA_HOME goto searchPath
set "candidate=%JAVA_HOME:"=%"
call :take
:searchPath
for %%j in (javac.exe) do set "candidate=%%~$PATH:j"
if defined candidate set "candidate=%candidate%\..\.."
call :take

rem JDK 25 is preferred to a later one, because the project is built and measured with it.
set "newest=25"
call :searchFolders
set "newest=999"
call :searchFolders
if defined jdk goto found
type "%~dp0no-jdk25.txt" 1>&2
exit /b 1

:found
if "%~1"=="--print" for %%h in ("%jdk%") do echo %%~h
endlocal & set "jdk=%jdk%"
exit /b 0

rem In this order: installers for all users and for one user, IDEs and build tools, Scoop.
:searchFolders
if defined jdk exit /b
for %%v in ("Eclipse Adoptium" Microsoft Java Zulu "Amazon Corretto" BellSoft Semeru OpenJDK) do (
  set "folder=%ProgramFiles%\%%~v"
  call :searchFolder
)
for %%v in ("AppData\Local\Programs\Eclipse Adoptium" .jdks .m2\jdks .gradle\jdks .jbang\cache\jdks) do (
  set "folder=%USERPROFILE%\%%~v"
  call :searchFolder
)
for %%v in (temurin25-jdk openjdk25 temurin-jdk openjdk) do (
  set "folder=%USERPROFILE%\scoop\apps\%%v"
  call :searchFolder
)
exit /b

:searchFolder
if not exist "%folder%" exit /b
pushd "%folder%"
for /d %%h in (*) do (
  set "candidate=%%~fh"
  call :take
)
popd
exit /b

rem Sets jdk to the candidate if that is the first suitable JDK. Paths are passed in variables, because
rem call would change an argument that contains a caret or a percent sign.
:take
if defined jdk exit /b
if not defined candidate exit /b
if not exist "%candidate%\bin\javac.exe" exit /b
if not exist "%candidate%\release" exit /b
set "version=0"
for /f "usebackq tokens=1,2 delims==" %%k in ("%candidate%\release") do if "%%k"=="JAVA_VERSION" set "version=%%~l"
for /f "delims=.-+" %%m in ("%version%") do set "version=%%m"
if %version% lss 25 exit /b
if %version% gtr %newest% exit /b
for %%h in ("%candidate%\.") do set "jdk=%%~fh"
exit /b
