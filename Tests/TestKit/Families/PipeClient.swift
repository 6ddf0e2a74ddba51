import EngineAPI
import Foundation

/// `loupe pipe` as a process of its own, asked line by line.
final class PipeClient {
  private let process = Process()
  private let input = Pipe()
  private let output = Pipe()
  private let family: String
  private var received: [UInt8] = []
  private var requestCount = 0

  /// - Parameter folder: where it keeps its data; nil for in memory.
  init(_ program: URL, family: String, folder: URL?) throws {
    self.family = family
    process.executableURL = program
    process.arguments =
      ["pipe", "--clock", "virtual"] + (folder.map { ["--workspace", $0.path] } ?? [])
    process.standardInput = input
    process.standardOutput = output
    process.standardError = FileHandle.nullDevice
    // Whoever writes to a process that was killed is told by an error, not by a signal.
    signal(SIGPIPE, SIG_IGN)
    try process.run()
  }

  /// Sends a statement, or a command of the workbench.
  /// - Throws: when the process is gone.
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

  /// The answers that are there, without their numbers; waits for one.
  /// - Returns: none once the process has ended.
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

  /// Sends statements and waits for all their answers.
  func ask(_ texts: [String]) throws -> [String] {
    var answers: [String] = []
    for text in texts {
      try send(text)
      let before = answers.count
      while answers.count == before {
        let more = receive()
        guard !more.isEmpty else { throw Gone(text: text) }
        answers += more
      }
    }
    return answers
  }

  /// The process ended where it should have answered.
  struct Gone: Error { var text: String }

  /// Kills the process, as a power cut would as far as the file system's cache is not concerned.
  func kill(after seconds: Double) {
    let victim = process
    DispatchQueue.global().asyncAfter(deadline: .now() + seconds) {
      if victim.isRunning { Foundation.kill(victim.processIdentifier, SIGKILL) }
    }
  }

  /// Ends the input and waits for the process.
  /// - Returns: its status.
  @discardableResult func end() -> Int32 {
    try? input.fileHandleForWriting.close()
    while !receive().isEmpty {}
    process.waitUntilExit()
    return process.terminationStatus
  }
}
