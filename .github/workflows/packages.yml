name: Packages

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  windows:
    # This image has NSIS, which windows-2025 lacks.
    runs-on: windows-2022
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Build
        shell: cmd
        run: .\mvnw.cmd --batch-mode --no-transfer-progress -Pinstaller -Dmaven.test.skip=true package
      - name: Install
        run: |
          $package = Get-Item installer/target/packages/*.exe
          if ($package.Length -gt 300000000) { throw "The package has more than 300 MB." }
          if ((Start-Process $package /S -Wait -PassThru).ExitCode) { throw "The installer failed." }
          $bin = "$env:LOCALAPPDATA\Programs\Trainyard\app\bin"
          if ([Environment]::GetEnvironmentVariable("Path", "User").Split(";") -notcontains $bin) { throw "The PATH lacks $bin." }
          $bin >> $env:GITHUB_PATH
      - name: Train and predict
        working-directory: ${{ runner.temp }}
        run: python "$env:GITHUB_WORKSPACE/installer/try-program.py" (Get-Command trainyard).Source
      - name: Upgrade and remove while Trainyard runs
        run: |
          $installed = "$env:LOCALAPPDATA\Programs\Trainyard"
          New-Item "$installed\app\lib\node\gone-since.jar"
          if ((Start-Process (Get-Item installer/target/packages/*.exe) /S -Wait -PassThru).ExitCode) { throw "The upgrade failed." }
          if (Test-Path "$installed\app\lib\node\gone-since.jar") { throw "The upgrade left an old jar." }
          trainyard runs
          if ($LASTEXITCODE) { throw "The upgraded program does not start." }
          # -Wait also waits for the copy of the uninstaller that does the work.
          Start-Process "$installed\Uninstall Trainyard.exe" /S -Wait
          if (Test-Path $installed) { throw "The removal left files." }
          if (-not (Test-Path "$HOME\.trainyard\token")) { throw "The removal deleted the user's data." }
      - uses: actions/upload-artifact@v7
        with:
          name: windows
          path: installer/target/packages

  windows-from-a-clone:
    runs-on: windows-2025
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .\trainyard.cmd --version
      - working-directory: ${{ runner.temp }}
        run: python "$env:GITHUB_WORKSPACE/installer/try-program.py" --steps "doctor,table,photos" "$env:GITHUB_WORKSPACE\trainyard.cmd"

  mac:
    # Apple silicon
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      # The build starts a cluster once, for the class archives.
      - run: brew install valkey
      - run: ./mvnw --batch-mode --no-transfer-progress -Dcassandra.jdk="${JAVA_HOME_17_ARM64:-$JAVA_HOME_17_X64}" -Pinstaller -Dmaven.test.skip=true package
      - name: Install
        run: |
          hdiutil attach -nobrowse -mountpoint "$RUNNER_TEMP/disk" installer/target/packages/*.dmg
          ditto "$RUNNER_TEMP/disk/Trainyard.app" /Applications/Trainyard.app
          # The embedded mode must not need it.
          brew uninstall valkey
      - name: Verify the signature
        run: codesign --verify --deep --strict --verbose=2 /Applications/Trainyard.app
      - name: Train and predict
        working-directory: ${{ runner.temp }}
        run: |
          command=/Applications/Trainyard.app/Contents/app/bin/trainyard
          python3 "$GITHUB_WORKSPACE/installer/try-program.py" $command
          $command down
      - name: Verify that Trainyard has written nothing into its app
        run: codesign --verify --deep --strict --verbose=2 /Applications/Trainyard.app
      - uses: actions/upload-artifact@v7
        with:
          name: mac
          path: installer/target/packages
