; Installs Quorum Lab for the current user, without administrator rights.
; Defined on the command line: APP (the packaged folder), OUTPUT, VERSION, NUMBERS (the version as four numbers), SIZE_KB.
Unicode true
RequestExecutionLevel user
SetCompressor /SOLID lzma
ManifestDPIAware true

!include "MUI2.nsh"
!include "LogicLib.nsh"

!define WINDOW "$INSTDIR\Quorum Lab.exe"
!define CLASSES "Software\Classes"
!define TRACE "QuorumLab.Trace"
!define UNINSTALL "Software\Microsoft\Windows\CurrentVersion\Uninstall\QuorumLab"
; This folder is already on every user's PATH, so the installer does not edit PATH, which may be longer than NSIS can read.
!define COMMANDS "$LOCALAPPDATA\Microsoft\WindowsApps"

!define RUNNING "Quorum Lab is running. Close its window and stop its commands, then click Retry. Nothing has been changed yet."

Name "Quorum Lab"
OutFile "${OUTPUT}"
VIProductVersion "${NUMBERS}"
VIAddVersionKey "ProductName" "Quorum Lab"
VIAddVersionKey "FileDescription" "Installer of Quorum Lab"
VIAddVersionKey "FileVersion" "${VERSION}"
VIAddVersionKey "LegalCopyright" "MIT licence"

!define MUI_ICON "icon.ico"
!define MUI_UNICON "icon.ico"
!define MUI_FINISHPAGE_RUN "${WINDOW}"
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE "English"

; Upgrading and uninstalling empty the folder, so it must hold only Quorum Lab, and no program in it may be running.
!macro PrepareFolder
  StrCpy $INSTDIR "$LOCALAPPDATA\Programs\Quorum Lab"
  ${If} ${FileExists} "${WINDOW}"
    ${Do}
      ; Windows does not allow writing to a running program.
      ClearErrors
      FileOpen $0 "${WINDOW}" a
      ${IfNot} ${Errors}
        FileClose $0
        ${ExitDo}
      ${EndIf}
      ${If} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "${RUNNING}" /SD IDCANCEL IDCANCEL`
        SetErrorLevel 3
        Quit
      ${EndIf}
    ${Loop}
  ${EndIf}
!macroend

!macro TellSystem
  ; SHCNE_ASSOCCHANGED: Explorer reloads icons and file types.
  System::Call 'shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)'
!macroend

Function .onInit
  !insertmacro PrepareFolder
FunctionEnd

Function un.onInit
  !insertmacro PrepareFolder
FunctionEnd

Section
  RMDir /r "$INSTDIR"
  SetOutPath "$INSTDIR"
  !cd "${APP}"
  File /r "*"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  CreateShortcut "$SMPROGRAMS\Quorum Lab.lnk" "${WINDOW}"

  ${If} ${FileExists} "${COMMANDS}\*"
    FileOpen $0 "${COMMANDS}\quorum-lab.cmd" w
    FileWrite $0 '@"%LOCALAPPDATA%\Programs\Quorum Lab\quorum-lab.cmd" %*$\r$\n'
    FileClose $0
  ${EndIf}

  WriteRegStr HKCU "${CLASSES}\.qlab" "" "${TRACE}"
  WriteRegStr HKCU "${CLASSES}\${TRACE}" "" "Consensus cluster trace"
  WriteRegStr HKCU "${CLASSES}\${TRACE}\DefaultIcon" "" '"${WINDOW}",0'
  WriteRegStr HKCU "${CLASSES}\${TRACE}\shell\open\command" "" '"${WINDOW}" "%1"'
  WriteRegStr HKCU "${CLASSES}\quorum-lab" "" "URL:Quorum Lab"
  WriteRegStr HKCU "${CLASSES}\quorum-lab" "URL Protocol" ""
  WriteRegStr HKCU "${CLASSES}\quorum-lab\shell\open\command" "" '"${WINDOW}" "%1"'
  !insertmacro TellSystem

  WriteRegStr HKCU "${UNINSTALL}" "DisplayName" "Quorum Lab"
  WriteRegStr HKCU "${UNINSTALL}" "DisplayVersion" "${VERSION}"
  WriteRegStr HKCU "${UNINSTALL}" "DisplayIcon" "${WINDOW}"
  WriteRegStr HKCU "${UNINSTALL}" "Publisher" "Quorum Lab"
  WriteRegStr HKCU "${UNINSTALL}" "InstallLocation" "$INSTDIR"
  WriteRegStr HKCU "${UNINSTALL}" "UninstallString" '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKCU "${UNINSTALL}" "QuietUninstallString" '"$INSTDIR\uninstall.exe" /S'
  WriteRegDWORD HKCU "${UNINSTALL}" "EstimatedSize" ${SIZE_KB}
  WriteRegDWORD HKCU "${UNINSTALL}" "NoModify" 1
  WriteRegDWORD HKCU "${UNINSTALL}" "NoRepair" 1
SectionEnd

; The user's runs and settings are stored in %APPDATA%\Quorum Lab and are kept.
Section "Uninstall"
  Delete "${COMMANDS}\quorum-lab.cmd"
  Delete "$SMPROGRAMS\Quorum Lab.lnk"
  DeleteRegKey HKCU "${CLASSES}\.qlab"
  DeleteRegKey HKCU "${CLASSES}\${TRACE}"
  DeleteRegKey HKCU "${CLASSES}\quorum-lab"
  DeleteRegKey HKCU "${UNINSTALL}"
  !insertmacro TellSystem
  RMDir /r "$INSTDIR"
SectionEnd
