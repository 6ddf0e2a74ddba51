import EngineAPI
import POSIX
import Shell
import Simulation

/// `loupe maelstrom`: runs one node, which exchanges newline-delimited messages with Maelstrom.
final class MaelstromHost {
  private static let chunkSizeBytes = 64 << 10

  private var server: MaelstromServer
  private let input = DescriptorInput(STDIN_FILENO, interrupt: Signals.interrupt)
  private let output: DescriptorOutput
  private let errors: DescriptorOutput
  private let clock = SystemClock()

  init(_ server: MaelstromServer, _ output: DescriptorOutput, _ errors: DescriptorOutput) {
    (self.server, self.output, self.errors) = (server, output, errors)
  }

  private var now: Int { Int(clock.monotonicNanoseconds) }

  /// Runs the node until standard input is closed.
  func run() -> ExitStatus {
    var chunk = [UInt8](repeating: 0, count: Self.chunkSizeBytes)
    var line: [UInt8] = []
    while !Signals.interrupt.isSet {
      if let deadline = server.nextDeadline {
        let milliseconds = max(0, (deadline - now + 999_999) / 1_000_000)
        guard milliseconds > 0, input.waitForInput(milliseconds: milliseconds) else {
          write(server.wake(at: now))
          continue
        }
      }
      let count = chunk.withUnsafeMutableBytes { input.read(into: $0) }
      guard count > 0 else { break }
      for byte in chunk[..<count] {
        guard byte == 0x0A else {
          line.append(byte)
          continue
        }
        handle(line)
        line.removeAll(keepingCapacity: true)
      }
    }
    handle(line)
    if let failure = input.failure {
      errors.write("loupe: \(failure.message)\n")
      errors.flush()
      return .cannotOpen
    }
    return Signals.interrupt.isSet ? .interrupted : .ok
  }

  private func handle(_ line: [UInt8]) {
    guard line.contains(where: { $0 > 0x20 }) else { return }
    do throws(EngineError) { write(try server.receive(line, at: now)) } catch {
      errors.write("loupe: \(error.message)\n")
      errors.flush()
    }
  }

  private func write(_ lines: [String]) {
    guard !lines.isEmpty else { return }
    for line in lines { output.write(line + "\n") }
    output.flush()
  }
}
