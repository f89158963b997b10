@echo off
rem Runs the kwire command of this checkout from its sources, on Windows.
call node "%~dp0scripts\refresh.mjs" <nul || exit /b 1
"%~dp0node_modules\node\bin\node.exe" "%~dp0src\cli\main.ts" %*
