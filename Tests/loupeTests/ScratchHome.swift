import Foundation
import TestKit
import Testing

/// An empty temporary folder that serves as the program's working directory and home.
final class ScratchHome {
  let url = FileManager.default.temporaryDirectory.appending(path: "loupe-\(UUID())")

  init(_ files: [String: String] = [:]) throws {
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    for (name, text) in files {
      let file = url.appending(path: name)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
  }

  deinit { try? FileManager.default.removeItem(at: url) }

  func text(of name: String) -> String? {
    try? String(contentsOf: url.appending(path: name), encoding: .utf8)
  }

  /// - Returns: the exit status, and standard output together with standard error.
  @discardableResult
  func run(_ arguments: [String]) throws -> (status: Int32, output: String) {
    try run(ProgramTests.program, arguments, environment: ["HOME": url.path])
  }

  /// Runs a shell command, with the program on its `PATH`.
  func run(shell command: String) throws -> (status: Int32, output: String) {
    let path = ProgramTests.program.deletingLastPathComponent().path + ":/usr/bin:/bin"
    return try run(
      URL(filePath: "/bin/sh"), ["-c", command],
      environment: ["HOME": url.path, "PATH": path, "LANG": "C.UTF-8"])
  }

  private func run(_ program: URL, _ arguments: [String], environment: [String: String]) throws
    -> (status: Int32, output: String)
  {
    let (process, pipe) = (Process(), Pipe())
    process.executableURL = program
    (process.arguments, process.currentDirectoryURL) = (arguments, url)
    process.environment = environment
    process.standardInput = FileHandle.nullDevice
    (process.standardOutput, process.standardError) = (pipe, pipe)
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return (process.terminationStatus, String(decoding: output, as: UTF8.self))
  }

  /// Runs lines one by one, continuing after a failure.
  @discardableResult
  func run(lines: [String], _ options: [String] = []) throws -> String {
    try run(options + ["--keep-going"] + lines.flatMap { ["-c", $0] }).output
  }

  /// Starts the program at a terminal. `$LOUPE` in the shell command is the program.
  func start(_ command: String, screen: VirtualScreen = VirtualScreen()) throws -> PseudoTerminal {
    let terminal = PseudoTerminal(
      "/bin/sh", arguments: ["-c", "cd \"$HOME\"; \(command)"],
      environment: [
        "LOUPE": ProgramTests.program.path, "HOME": url.path, "TERM": "xterm",
        "PATH": "/usr/bin:/bin", "LANG": "C.UTF-8", "SWIFT_BACKTRACE": "enable=no",
      ], screen: screen)
    return try #require(terminal)
  }
}

extension PseudoTerminal {
  /// Types `text`, and waits until the screen shows `shown`.
  func type(_ text: String, until shown: String) throws {
    send(text)
    let isThere = wait { $0.text.contains { $0.contains(shown) } }
    try #require(isThere, "\(text): \(screen.text.joined(separator: "|"))")
  }
}
