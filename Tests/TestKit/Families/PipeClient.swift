import EngineAPI
import Foundation

/// A client that runs `loupe pipe` as a child process and exchanges lines with it.
final class PipeClient {
  private let process = Process()
  private let input = Pipe()
  private let output = Pipe()
  private let family: String
  private var received: [UInt8] = []
  private var requestCount = 0

  /// - Parameter folder: the data directory, or nil to keep data in memory.
  init(_ program: URL, family: String, folder: URL?) throws {
    self.family = family
    process.executableURL = program
    process.arguments =
      ["pipe", "--clock", "virtual"] + (folder.map { ["--workspace", $0.path] } ?? [])
    process.standardInput = input
    process.standardOutput = output
    process.standardError = FileHandle.nullDevice
    // Make a write to a killed process fail with an error instead of SIGPIPE.
    signal(SIGPIPE, SIG_IGN)
    try process.run()
  }

  /// Sends a statement or a workbench command.
  /// - Throws: if the process has exited.
  func send(_ text: String) throws {
    requestCount += 1
    var line: [UInt8] = []
    JSON.object([
      .init("id", .number(String(requestCount))),
      .init("family", .string(text.hasPrefix("\\") ? "workbench" : family)),
      .init("text", .string(text)),
    ]).write(to: &line)
    line.append(0x0A)
    try input.fileHandleForWriting.write(contentsOf: Data(line))
  }

  /// Returns the available responses without their IDs, waiting for at least one.
  /// - Returns: an empty array once the process has exited.
  func receive() -> [String] {
    while true {
      let data = output.fileHandleForReading.availableData
      if data.isEmpty { return [] }
      received += data
      guard let end = received.lastIndex(of: 0x0A) else { continue }
      let lines = received[..<end].split(separator: 0x0A)
      received.removeSubrange(...end)
      return lines.map { line in
        String(decoding: line.drop { $0 != UInt8(ascii: ",") }, as: UTF8.self)
      }
    }
  }

  /// Sends statements and waits for all their responses.
  func execute(_ texts: [String]) throws -> [String] {
    var responses: [String] = []
    for text in texts {
      try send(text)
      let before = responses.count
      while responses.count == before {
        let more = receive()
        guard !more.isEmpty else { throw ProcessExited(text: text) }
        responses += more
      }
    }
    return responses
  }

  /// The process exited before it responded.
  struct ProcessExited: Error { var text: String }

  /// Sends SIGKILL after a delay. Unlike a power failure, this preserves the OS page cache.
  func kill(after seconds: Double) {
    let victim = process
    DispatchQueue.global().asyncAfter(deadline: .now() + seconds) {
      if victim.isRunning { Foundation.kill(victim.processIdentifier, SIGKILL) }
    }
  }

  /// Closes the process's input and waits for it to exit.
  /// - Returns: its exit status.
  @discardableResult func end() -> Int32 {
    try? input.fileHandleForWriting.close()
    while !receive().isEmpty {}
    process.waitUntilExit()
    return process.terminationStatus
  }
}
