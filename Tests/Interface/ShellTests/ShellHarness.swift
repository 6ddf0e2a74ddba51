import EngineAPI
import EngineHost
import Rendering

@testable import Shell
@testable import Workbench

/// A console over the toy engines, with in-memory output, error output and files.
final class ShellHarness {
  let clock = VirtualClock()
  let output = TextBuffer()
  let errors = TextBuffer()
  let files = MemoryFiles()
  let workbench: Workbench
  let console: Console

  init(seed: UInt64 = 1, families: [Family] = [toyFamily, makeToyFamily("other")]) {
    workbench = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: clock),
      interrupt: InterruptFlag(), options: Workbench.Options(seed: seed))
    console = Console(
      workbench: workbench, presentation: Presentation(), output: output, errors: errors,
      files: files)
  }

  /// Runs `text` and returns its output, followed by its errors.
  func run(_ text: String) -> String {
    _ = console.runText(text)
    return output.take() + errors.take()
  }

  /// Runs a statement and returns its output without the trailing newline.
  func reply(_ statement: String) -> String { String(run(statement).dropLast()) }
}

/// In-memory files by name.
final class MemoryFiles: FileStore {
  var contents: [String: String] = [:]
  var written: [String: TextBuffer] = [:]

  func open(_ path: String) throws(EngineError) -> any InputSource {
    guard let text = contents[path] else {
      throw EngineError("file", .device, "\(path): no such file or directory")
    }
    return MemoryInput(text)
  }

  func hasContent(_ path: String) -> Bool { written[path]?.bytes.isEmpty == false }

  func create(_ path: String) throws(EngineError) -> any TextOutput {
    let buffer = TextBuffer()
    written[path] = buffer
    return buffer
  }

  func paths(startingWith prefix: String) -> [String] {
    contents.keys.sorted().filter { $0.hasPrefix(prefix) }
  }
}
