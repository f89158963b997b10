@echo off
rem Runs the kwire command of this checkout on Windows: the bundle if it's up to date, or else the sources.
setlocal
set "KWIRE_MAIN=src\cli\main.ts"
call node "%~dp0scripts\check-bundle.mjs" <nul 2>nul && set "KWIRE_MAIN=dist\bin\kwire.cjs"
if "%KWIRE_MAIN%"=="src\cli\main.ts" call node -r "%~dp0scripts\require-node.cjs" "%~dp0scripts\refresh.ts" <nul || exit /b 1
node "%~dp0%KWIRE_MAIN%" %*
