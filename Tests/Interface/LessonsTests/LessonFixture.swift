import DocumentFamily
import EngineAPI
import Foundation
import GraphFamily
import KeyValueFamily
import QueueFamily
import SQLFamily
import SearchFamily
import Shell
import StreamFamily
import WideColumnFamily

@testable import Lessons

/// The environment for playing lessons in tests: all engines, and in-memory files overlaid on the
/// repository.
final class LessonFixture: FileStore {
  static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent().path

  static let glossary = Glossary(
    markdown: (try? String(contentsOfFile: "\(root)/docs/glossary.md", encoding: .utf8)) ?? "")

  var contents: [String: String] = [:]
  private(set) var written: [String: TextBuffer] = [:]

  var configuration: SandboxConfiguration {
    SandboxConfiguration(
      families: [
        keyValueFamily, sqlFamily, documentFamily, wideColumnFamily, graphFamily, searchFamily,
        streamFamily, queueFamily,
      ],
      budget: StatementBudget(interrupt: InterruptFlag()),
      callDepthMax: Environment.smallCallDepthMax, files: self)
  }

  func open(_ path: String) throws(EngineError) -> any InputSource {
    if let buffer = written[path] { return MemoryInput(buffer.bytes) }
    if let text = contents[path] { return MemoryInput(text) }
    guard let data = FileManager.default.contents(atPath: path) else {
      throw EngineError("file", .device, "\(path): no such file or directory")
    }
    return MemoryInput([UInt8](data))
  }

  func create(_ path: String) throws(EngineError) -> any TextOutput {
    let buffer = TextBuffer()
    written[path] = buffer
    return buffer
  }

  func paths(startingWith prefix: String) -> [String] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: prefix)) ?? []
    let paths = Set(contents.keys).union(written.keys).union(names.map { prefix + $0 })
    return paths.filter { $0.hasPrefix(prefix) }.sorted()
  }
}
