import EngineAPI
import EngineHost
import Foundation
import Rendering
import Shell
import Workbench

/// One run of the program on a folder.
final class FolderRun {
  private let workbench: Workbench
  private let console: Console
  private let script: FamilyScript
  private let output = TextBuffer()
  private(set) var transcript = ""

  init(_ script: FamilyScript, _ files: SessionFiles, _ folder: String = "data") {
    self.script = script
    workbench = Workbench(
      families: [script.family], disks: DiskProvider(files.openFolder(folder).tree),
      folderPath: folder, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: StatementBudget(interrupt: InterruptFlag()), options: .init(keepsJournal: false))
    console = Console(
      workbench: workbench, presentation: Presentation(format: .tsv), output: output,
      errors: output, files: files)
    workbench.store.reportDamage = { [output] in output.write($0.text + "\n") }
  }

  deinit { try? workbench.endProcess() }

  /// - Returns: nil if the line fails.
  @discardableResult
  func type(_ line: String) -> String? {
    let (status, text) = (console.runText(line), output.take())
    transcript += "> \(line)\n\(text.prefix(700))"
    return status == .ok ? text : nil
  }

  /// Writes the logs, as the program does before it shows a result.
  func acknowledge() { console.flushBeforeWaiting() }

  func afterEachImportedBatch(_ work: @escaping () -> Void) { console.hooks.refreshPanes = work }

  var isOpen: Bool { workbench.engines.isOpen(0) }

  var stoppedNode: String? {
    transcript.firstMatch(of: /(n\d+) of the \w+ cluster stays stopped/).map { String($0.1) }
  }

  /// - Returns: nil if a read fails.
  func values(waits: Bool = false) -> [String]? {
    if waits || type("\\fork") != nil && stoppedNode != nil { type("\\settle 45s") }
    let reads = script.name == "kv" ? Array(script.reads.prefix(4)) : [script.reads[0]]
    let results = reads.compactMap { type($0) }
    guard results.count == reads.count, !results.joined().contains("\"error\"") else {
      return nil
    }
    return results.joined().matches(of: /zq\d/).map { String($0.0) }.sorted()
  }
}
