@echo off
rem Runs a command on the app's bundled runtime. With no arguments, or with traces and links as arguments, opens the window.
setlocal
set "first=%~1"
if not defined first goto window
if /i "%first:~0,11%"=="quorum-lab:" goto window
if /i "%first:~-5%"==".qlab" goto window
if /i "%first:~-8%"==".qlab.gz" goto window
set ELECTRON_RUN_AS_NODE=1
"%~dp0Quorum Lab.exe" "%~dp0resources\app.asar\out\main\cli.js" %*
exit /b %ERRORLEVEL%
:window
start "" "%~dp0Quorum Lab.exe" %*
