; The installer for Windows. It writes only to the user's folders and keys, so it needs no administrator.
; makensis gets VERSION, IMAGE (the application image), ICON and OUTPUT.
Unicode true
; Wine without 32-bit libraries runs only this kind. NSIS for Windows has only the other one, which Windows runs, too.
!if /FileExists "${NSISDIR}/Stubs/zlib-amd64-unicode"
  Target amd64-unicode
!endif
; Most of the image is jars, on which LZMA would spend minutes and gain little.
SetCompressor zlib
RequestExecutionLevel user
ManifestDPIAware true
ManifestSupportedOS all
AllowSkipFiles off
Name Trainyard
BrandingText "Trainyard ${VERSION}"
OutFile "${OUTPUT}"
InstallDir "$LOCALAPPDATA\Programs\Trainyard"
!define ENTRY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Trainyard"
InstallDirRegKey HKCU "${ENTRY}" InstallLocation

!include LogicLib.nsh
!include MUI2.nsh
!include WinVer.nsh
!include x64.nsh
!include processes.nsh
!include path.nsh

!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_WELCOMEPAGE_TEXT "$(Welcome)"
!define MUI_FINISHPAGE_TEXT "$(Installed)"
!define MUI_FINISHPAGE_RUN "$INSTDIR\Trainyard.exe"
!define MUI_UNCONFIRMPAGE_TEXT_TOP "$(Removal)"
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE German

LangString Welcome ${LANG_ENGLISH} "This installs Trainyard ${VERSION} for you alone, in$\n$INSTDIR$\n$\nAn installed version is stopped and replaced. Your datasets, runs and models stay.$\n$\nTrainyard is free software (Apache-2.0). By installing it, you also accept the licences of its parts, among them Microsoft's for the Visual C++ runtime: see app\THIRD-PARTY-NOTICES.txt in that folder."
LangString Welcome ${LANG_GERMAN} "Trainyard ${VERSION} wird nur für Sie installiert, in$\n$INSTDIR$\n$\nEine installierte Version wird beendet und ersetzt. Ihre Datensätze, Läufe und Modelle bleiben.$\n$\nTrainyard ist freie Software (Apache-2.0). Mit der Installation nehmen Sie auch die Lizenzen seiner Teile an, darunter die von Microsoft für die Visual-C++-Laufzeit: siehe app\THIRD-PARTY-NOTICES.txt in diesem Ordner."
LangString Installed ${LANG_ENGLISH} "Trainyard is in the Start menu.$\n$\nIn a new terminal, you can also type: trainyard --help"
LangString Installed ${LANG_GERMAN} "Trainyard steht im Startmenü.$\n$\nIn einem neuen Terminal können Sie auch eingeben: trainyard --help"
LangString Removal ${LANG_ENGLISH} "Trainyard is stopped and removed. Your datasets, runs and models stay in $PROFILE\.trainyard."
LangString Removal ${LANG_GERMAN} "Trainyard wird beendet und entfernt. Ihre Datensätze, Läufe und Modelle bleiben in $PROFILE\.trainyard."
LangString TooOld ${LANG_ENGLISH} "Trainyard needs Windows 10 or later with 64 bits."
LangString TooOld ${LANG_GERMAN} "Trainyard braucht Windows 10 oder neuer mit 64 Bit."
LangString Foreign ${LANG_ENGLISH} "$INSTDIR contains the files of another program. Choose another folder."
LangString Foreign ${LANG_GERMAN} "$INSTDIR enthält die Dateien eines anderen Programms. Wählen Sie einen anderen Ordner."
LangString Elsewhere ${LANG_ENGLISH} "Trainyard is not installed in $INSTDIR."
LangString Elsewhere ${LANG_GERMAN} "Trainyard ist nicht in $INSTDIR installiert."
LangString InUse ${LANG_ENGLISH} "Another program uses files in $INSTDIR. Close it, and try again."
LangString InUse ${LANG_GERMAN} "Ein anderes Programm benutzt Dateien in $INSTDIR. Schließen Sie es, und versuchen Sie es noch einmal."
LangString NoPath ${LANG_ENGLISH} "Your PATH could not be changed (error $1). The folder of the command is $INSTDIR\app\bin."
LangString NoPath ${LANG_GERMAN} "Ihr PATH konnte nicht geändert werden (Fehler $1). Der Ordner des Befehls ist $INSTDIR\app\bin."

!macro Fail text
  MessageBox MB_ICONSTOP "${text}" /SD IDOK
  SetErrorLevel 2
  Abort
!macroend

; Class paths take every jar of their folder, so an upgrade must leave no old one.
!macro RemoveProgram
  !insertmacro StopProcesses
  SetOutPath $TEMP
  StrCpy $R0 0
  ${Do}
    RMDir /r "$INSTDIR\app"
    RMDir /r "$INSTDIR\runtime"
    Delete "$INSTDIR\Trainyard.exe"
    ${IfNot} ${FileExists} "$INSTDIR\app"
    ${AndIfNot} ${FileExists} "$INSTDIR\runtime"
    ${AndIfNot} ${FileExists} "$INSTDIR\Trainyard.exe"
      ${Break}
    ${EndIf}
    ; A virus scanner holds a file for a moment, and Windows does not tell when it lets go.
    IntOp $R0 $R0 + 1
    Sleep 500
    ${If} $R0 >= 20
      MessageBox MB_RETRYCANCEL|MB_ICONSTOP "$(InUse)" /SD IDCANCEL IDRETRY +3
      SetErrorLevel 2
      Abort
      StrCpy $R0 0
    ${EndIf}
  ${Loop}
!macroend

Function .onInit
  ${IfNot} ${AtLeastWin10}
  ${OrIf} ${IsNativeIA32}
    !insertmacro Fail "$(TooOld)"
  ${EndIf}
  ; /D= can name any folder, and ours is emptied.
  ${IfNot} ${FileExists} "$INSTDIR\Uninstall Trainyard.exe"
    ${If} ${FileExists} "$INSTDIR\app"
    ${OrIf} ${FileExists} "$INSTDIR\runtime"
      !insertmacro Fail "$(Foreign)"
    ${EndIf}
  ${EndIf}
FunctionEnd

; A copy of the uninstaller must not empty the folder in which it lies.
Function un.onInit
  ReadRegStr $0 HKCU "${ENTRY}" InstallLocation
  ${If} $0 != $INSTDIR
    !insertmacro Fail "$(Elsewhere)"
  ${EndIf}
FunctionEnd

Section
  ${If} ${FileExists} "$INSTDIR\Uninstall Trainyard.exe"
    !insertmacro RemoveProgram
  ${EndIf}
  SetOutPath $INSTDIR
  ; First, so that an interrupted installation can be repeated or removed.
  WriteUninstaller "$INSTDIR\Uninstall Trainyard.exe"
  WriteRegStr HKCU "${ENTRY}" DisplayName Trainyard
  WriteRegStr HKCU "${ENTRY}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${ENTRY}" DisplayIcon "$INSTDIR\Trainyard.exe"
  WriteRegStr HKCU "${ENTRY}" Publisher Trainyard
  WriteRegStr HKCU "${ENTRY}" InstallLocation $INSTDIR
  WriteRegStr HKCU "${ENTRY}" UninstallString '"$INSTDIR\Uninstall Trainyard.exe"'
  WriteRegStr HKCU "${ENTRY}" QuietUninstallString '"$INSTDIR\Uninstall Trainyard.exe" /S'
  WriteRegDWORD HKCU "${ENTRY}" NoModify 1
  WriteRegDWORD HKCU "${ENTRY}" NoRepair 1
  SectionGetSize 0 $0
  WriteRegDWORD HKCU "${ENTRY}" EstimatedSize $0
  File /r "${IMAGE}\*"
  ; This is the working folder of the shortcut.
  SetOutPath $PROFILE
  CreateShortcut "$SMPROGRAMS\Trainyard.lnk" "$INSTDIR\Trainyard.exe"
  !insertmacro ChangePath add "$INSTDIR\app\bin"
SectionEnd

Section Uninstall
  !insertmacro RemoveProgram
  !insertmacro ChangePath remove "$INSTDIR\app\bin"
  Delete "$SMPROGRAMS\Trainyard.lnk"
  DeleteRegKey HKCU "${ENTRY}"
  Delete "$INSTDIR\Trainyard.ico"
  Delete "$INSTDIR\Uninstall Trainyard.exe"
  RMDir $INSTDIR
SectionEnd
