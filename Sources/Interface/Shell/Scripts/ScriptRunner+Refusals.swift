import EngineAPI
import Rendering
import Workbench

/// Keeping the lines after a failure from running where they were not meant to.
extension ScriptRunner {
  /// Whether the input is an entry of the prompt.
  private var isTyped: Bool { name == nil && console.printer.presentation.hasPrompt }

  /// A real server has no `\undo`, so a failure ends a pasted entry there.
  var stopsForServer: Bool { isTyped && !console.workbench.servers.isEmpty }

  /// - Returns: whether the script continues.
  mutating func recordFailure(_ failure: ExitStatus, ofCommand line: String) -> Bool {
    let continues = recordFailure(failure)
    guard !expectsFailure else { return continues }
    if let block = RefusedBlock(refusing: line, at: console) {
      (console.script.refusedBlock, hasRefusedBlock) = (block, true)
      // The rest of an entry shows whether the block has ended.
      stopsAfterBlock = !continues
      return continues || isTyped
    }
    guard continues, case .redirected? = MetaCommand.meant(by: line)?.laterLines,
      !console.workbench.servers.isEmpty
    else { return continues }
    // The status also stops the scripts around this one.
    console.printer.warn(["the script stops, because its later lines could reach the wrong data"])
    return recordFailure(.cannotOpen)
  }

  /// Handles a command inside a refused block.
  /// - Returns: whether the script continues; nil if the command should run.
  mutating func skipInRefusedBlock(command line: String) -> Bool? {
    guard let block = console.script.refusedBlock else { return nil }
    let reading = block.reading(ofCommand: line, at: console)
    switch reading {
    case .run where !stopsAfterBlock: return nil
    case .run, .skip:
      console.script.refusedBlock?.skippedCount += 1
      return true
    case .end, .reopen:
      console.script.refusedBlock = nil
      console.printer.warn([block.notice(isOpen: false)].compactMap(\.self))
      return stopsAfterBlock ? false : reading == .end ? true : nil
    }
  }

  /// Says which lines were not run, at the end of the input.
  func reportSkippedLines() {
    if stopsForServer, status != .ok, !console.isQuitting, firstNonBlank(to: reader.end) != nil {
      console.printer.warn(["the rest of the input was not run, because a server is connected"])
    }
    guard let block = console.script.refusedBlock, hasRefusedBlock || block.skippedCount > 0 else {
      return
    }
    // Lines that arrive one by one can still belong to the block. Only a comparison on the
    // built-in engines is let go, because its error usually asks for other commands first.
    let staysOpen =
      name == nil
      ? block.name == "race" || !console.workbench.servers.isEmpty
        || !isTyped && console.script.keepsGoing
      : !hasRefusedBlock
    console.printer.warn([block.notice(isOpen: staysOpen && isTyped)].compactMap(\.self))
    console.script.refusedBlock?.skippedCount = 0
    if !staysOpen { console.script.refusedBlock = nil }
  }
}
