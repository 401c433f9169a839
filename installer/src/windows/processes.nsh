; Stops the programs that run from the installation, because Windows cannot delete their files.

; Runs a macro for each process whose program is the window or in the runtime. $3 is the handle of the process.
!macro ForOwnProcesses action
  System::Alloc 262144
  Pop $0
  System::Call 'kernel32::K32EnumProcesses(p r0, i 262144, *i .r1)'
  StrLen $5 "$INSTDIR\runtime\"
  ${DoWhile} $1 > 0
    IntOp $1 $1 - 4
    IntPtrOp $2 $0 + $1
    System::Call '*$2(i .r2)'
    ; SYNCHRONIZE, PROCESS_QUERY_LIMITED_INFORMATION and PROCESS_TERMINATE
    System::Call 'kernel32::OpenProcess(i 0x101001, i 0, i r2) p .r3'
    ${If} $3 P<> 0
      System::Call 'kernel32::QueryFullProcessImageNameW(p r3, i 0, w .r4, *i ${NSIS_MAX_STRLEN})'
      StrCpy $6 $4 $5
      ${If} $6 == "$INSTDIR\runtime\"
      ${OrIf} $4 == "$INSTDIR\Trainyard.exe"
        !insertmacro ${action}
      ${EndIf}
      System::Call 'kernel32::CloseHandle(p r3)'
    ${EndIf}
  ${Loop}
  System::Free $0
!macroend

!macro NoteProcess
  StrCpy $7 running
!macroend

!macro EndProcess
  System::Call 'kernel32::TerminateProcess(p r3, i 1)'
  System::Call 'kernel32::WaitForSingleObject(p r3, i 30000)'
!macroend

!macro StopProcesses
  StrCpy $7 ""
  !insertmacro ForOwnProcesses NoteProcess
  ${If} $7 == running
    ; Runs save a checkpoint. What remains are windows, commands and other homes, whose data survives a crash.
    nsExec::ExecToLog /TIMEOUT=120000 '"$INSTDIR\runtime\bin\java.exe" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp "$INSTDIR\app\lib\cli\*" io.trainyard.cli.Main down'
    Pop $0
    !insertmacro ForOwnProcesses EndProcess
    ; A supervisor may have restarted a node before it was ended itself.
    !insertmacro ForOwnProcesses EndProcess
  ${EndIf}
!macroend
