; Adds a folder to the user's PATH, or removes it. The variables of NSIS hold only 1,024 characters and would cut
; a long PATH, so it stays in a buffer, between two more semicolons, where each folder is found as ";folder;".
!macro ChangePath change folder
  StrCpy $9 ";${folder};"
  StrLen $8 "${folder};"
  System::Call 'advapi32::RegCreateKeyExW(p 0x80000001, w "Environment", i 0, p 0, i 0, i 3, p 0, *p .r0, p 0) i .r1'
  ; A variable has at most 32,767 characters of two bytes. The buffer is filled with zeros.
  System::Alloc 140000
  Pop $2
  IntPtrOp $3 $2 + 2
  System::Call 'kernel32::lstrcpyW(p r2, w ";")'
  ${If} $1 = 0
    System::Call 'advapi32::RegQueryValueExW(p r0, w "Path", p 0, *i .r4, p r3, *i 131072) i .r1'
    ; No PATH yet: it becomes a REG_EXPAND_SZ.
    ${If} $1 = 2
      StrCpy $1 0
      StrCpy $4 2
    ${EndIf}
  ${EndIf}
  ${If} $1 = 0
    System::Call 'kernel32::lstrlenW(p r3) i .r5'
    ${If} $5 > 0
      System::Call 'kernel32::lstrcatW(p r2, w ";")'
    ${EndIf}
    System::Call 'shlwapi::StrStrIW(p r2, w r9) p .r6'
    !if ${change} == add
      ${If} $6 P= 0
        StrCpy $9 $9 "" 1
        System::Call 'kernel32::lstrcatW(p r2, w r9)'
      ${EndIf}
    !else
      ${If} $6 P<> 0
        IntOp $8 $8 * 2
        IntPtrOp $7 $6 + $8
        System::Call 'kernel32::lstrlenW(p r7) i .r5'
        IntOp $5 $5 * 2
        IntOp $5 $5 + 2
        System::Call 'kernel32::RtlMoveMemory(p r6, p r7, p r5)'
      ${EndIf}
    !endif
    ; The last semicolon becomes the end of the text.
    System::Call 'kernel32::lstrlenW(p r3) i .r5'
    ${If} $5 = 0
      DeleteRegValue HKCU Environment Path
    ${Else}
      IntOp $5 $5 * 2
      IntPtrOp $7 $2 + $5
      System::Call '*$7(&i2 0)'
      System::Call 'advapi32::RegSetValueExW(p r0, w "Path", i 0, i r4, p r3, i r5) i .r1'
    ${EndIf}
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=1000
  ${EndIf}
  System::Free $2
  System::Call 'advapi32::RegCloseKey(p r0)'
  ${If} $1 <> 0
    MessageBox MB_ICONEXCLAMATION "$(NoPath)" /SD IDOK
    SetErrorLevel 3
  ${EndIf}
!macroend
