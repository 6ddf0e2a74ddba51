import CSQLite
import DocumentFamily
import EngineAPI
import EngineHost
import GraphFamily
import KeyValueFamily
import QueueFamily
import Rendering
import SQLFamily
import SearchFamily
import Shell
import StreamFamily
import WideColumnFamily
import Workbench

/// A console over the real engines, with in-memory files.
///
/// It accepts four commands in addition to statements. `file NAME TEXT` creates a file, decoding
/// the escapes `\n`, `\r`, `\t` and `\xE4`. `utf16 NAME TEXT` creates one in UTF-16 without a byte
/// order mark. `sqlite NAME STATEMENTS` creates a database. `show NAME` prints a file.
final class ImportHarness {
  let output = TextBuffer()
  let errors = TextBuffer()
  let files = MemoryFiles()
  let interrupt = InterruptFlag()
  let workbench: Workbench
  let console: Console

  init(memory: (any MemoryGauge)? = nil) {
    workbench = Workbench(
      families: [
        sqlFamily, keyValueFamily, wideColumnFamily, documentFamily, searchFamily, graphFamily,
        streamFamily, queueFamily,
      ], disks: .memory,
      clock: WorkbenchClock(virtual: VirtualClock()),
      budget: StatementBudget(interrupt: interrupt, memory: memory),
      options: Workbench.Options(seed: 1))
    console = Console(
      workbench: workbench, presentation: Presentation(width: 100), output: output, errors: errors,
      files: files)
  }

  /// Runs a command and returns its output without the trailing newline.
  func reply(_ command: String) -> String {
    let words = command.split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false)
    switch words.first {
    case "file" where words.count == 3:
      files.contents[String(words[1])] = Self.bytes(words[2])
      return ""
    case "utf16" where words.count == 3:
      let text = String(decoding: Self.bytes(words[2]), as: UTF8.self)
      files.contents[String(words[1])] = text.utf16.flatMap {
        [UInt8(truncatingIfNeeded: $0), UInt8(truncatingIfNeeded: $0 >> 8)]
      }
      return ""
    case "sqlite" where words.count == 3:
      files.contents[String(words[1])] = Self.database(String(words[2]))
      return ""
    case "show": return String(decoding: files.contents[String(words[1])] ?? [], as: UTF8.self)
    default:
      _ = console.runText(command)
      interrupt.clear()
      return String((output.take() + errors.take()).dropLast())
    }
  }

  private static func database(_ statements: String) -> [UInt8] {
    var (handle, size): (OpaquePointer?, Int64) = (nil, 0)
    sqlite3_open(":memory:", &handle)
    defer { sqlite3_close(handle) }
    let status = sqlite3_exec(handle, statements, nil, nil, nil)
    precondition(status == SQLITE_OK, String(cString: sqlite3_errmsg(handle)))
    let bytes = sqlite3_serialize(handle, "main", &size, 0)
    defer { sqlite3_free(bytes) }
    return Array(UnsafeBufferPointer(start: bytes, count: Int(size)))
  }

  static func bytes(_ text: some StringProtocol) -> [UInt8] {
    var result: [UInt8] = []
    var rest = Array(text.utf8)[...]
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "\\"), let letter = rest.popFirst() else {
        result.append(byte)
        continue
      }
      switch letter {
      case UInt8(ascii: "n"): result.append(10)
      case UInt8(ascii: "r"): result.append(13)
      case UInt8(ascii: "t"): result.append(9)
      case UInt8(ascii: "x"):
        result.append(UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16) ?? 63)
        rest = rest.dropFirst(2)
      default: result.append(letter)
      }
    }
    return result
  }
}

/// In-memory files by name. Written files can be read back.
final class MemoryFiles: FileStore {
  var contents: [String: [UInt8]] = [:]
  /// Called before each chunk is read.
  var willRead: () -> Void = {}
  var isUnrestricted = true

  func open(_ path: String) throws(EngineError) -> any InputSource {
    guard let bytes = contents[path] else {
      throw EngineError("file", .device, "\(path): no such file or directory")
    }
    return WatchedInput(bytes, self)
  }

  func create(_ path: String) throws(EngineError) -> any TextOutput { WrittenFile(path, self) }

  func hasContent(_ path: String) -> Bool { contents[path]?.isEmpty == false }

  func paths(startingWith prefix: String) -> [String] {
    contents.keys.sorted().filter { $0.hasPrefix(prefix) }
  }

  /// An output file that becomes visible when it is finished.
  private final class WrittenFile: TextOutput {
    private let path: String
    private let files: MemoryFiles
    private let buffer = TextBuffer()

    init(_ path: String, _ files: MemoryFiles) {
      self.path = path
      self.files = files
    }

    func write(_ bytes: [UInt8]) { buffer.write(bytes) }
    func write(_ text: String) { buffer.write(text) }
    func flush() {}
    var isClosed: Bool { false }
    func finish() throws(EngineError) { files.contents[path] = buffer.bytes }
  }

  private final class WatchedInput: InputSource {
    private let input: MemoryInput
    private let files: MemoryFiles

    init(_ bytes: [UInt8], _ files: MemoryFiles) {
      input = MemoryInput(bytes)
      self.files = files
    }

    var sizeBytes: Int? { input.sizeBytes }
    func waitForInput(milliseconds: Int?) -> Bool { true }
    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      files.willRead()
      return input.read(into: buffer)
    }
  }
}
