import EngineAPI
import Rendering
import Workbench

/// Keeping the lines after a failure from running where they were not meant to.
extension ScriptRunner {
  /// Whether the input is an entry of the prompt.
  private var isTyped: Bool { name == nil && console.printer.presentation.hasPrompt }

  var refusedBlock: RefusedBlock? { console.modes.isEmpty ? nil : console.modes.first() }

  /// A real server has no `\undo`, so a failure ends a pasted entry there.
  var stopsForServer: Bool { isTyped && !console.workbench.servers.connected.isEmpty }

  /// - Returns: whether the script continues.
  mutating func recordFailure(_ failure: ExitStatus, ofCommand line: String) -> Bool {
    let continues = recordFailure(failure)
    if expectsFailure, console.script.unmetExpectations.isEmpty { return continues }
    if let block = RefusedBlock(refusing: line, at: console) {
      if let earlier = refusedBlock { console.modes.remove(earlier) }
      console.modes.push(block)
      hasRefusedBlock = true
      // The rest of an entry shows whether the block has ended.
      stopsAfterBlock = !continues
      return isForgiving ? recordFailure(.cannotOpen) : continues || isTyped
    }
    // An unknown command may be a misspelling of any other.
    let command = MetaCommand.named(by: line)
    guard continues, case .redirected = command?.laterLines ?? .redirected,
      isForgiving && command != nil || !console.workbench.servers.connected.isEmpty
    else { return continues }
    // The status also stops the scripts around this one.
    console.printer.warn(["the script stops, because its later lines could reach the wrong data"])
    return recordFailure(.cannotOpen)
  }

  /// Refuses a command that is not UTF-8, unless it only prints its text.
  /// - Returns: whether the script continues; nil if the command should run.
  mutating func refuseInvalidText(_ bytes: [UInt8], of line: String, at location: ScriptLocation?)
    -> Bool?
  {
    do throws(EngineError) { try ScriptInput.requireUTF8(bytes.span) } catch {
      guard console.script.conditions.isActive, MetaCommand.named(by: line)?.psql != .text else {
        return nil
      }
      return recordFailure(console.report(error, in: line, at: location), ofCommand: line)
    }
    return nil
  }

  /// Handles a command inside a refused block.
  /// - Returns: whether the script continues; nil if the command should run.
  mutating func skipInRefusedBlock(command line: String) -> Bool? {
    guard let block = refusedBlock else { return nil }
    let reading = block.reading(ofCommand: line, at: console)
    switch reading {
    case .run where !stopsAfterBlock: return nil
    case .run, .skip:
      block.skippedCount += 1
      return true
    case .end, .reopen:
      console.modes.remove(block)
      console.printer.warn([block.notice(isOpen: false)].compactMap(\.self))
      return stopsAfterBlock ? false : reading == .end ? true : nil
    }
  }

  /// Says which lines were not run, at the end of the input.
  func reportSkippedLines() {
    // A terminal without bracketed paste delivers the rest of a paste as further entries.
    if stopsForServer, status != .ok, !console.isQuitting,
      console.script.stopsOnError != false || !status.allowsContinuing,
      console.hooks.discardQueuedLines() || firstNonBlank(to: reader.end) != nil
    {
      console.printer.warn(["the rest of the input was not run, because a server is connected"])
    }
    guard let block = refusedBlock, hasRefusedBlock || block.skippedCount > 0 else {
      return
    }
    let staysOpen = staysOpen(block)
    console.printer.warn([block.notice(isOpen: staysOpen && isTyped)].compactMap(\.self))
    if isTyped, block.isMisspelled, console.hooks.discardQueuedLines() {
      console.printer.warn(["the rest of the input was not run"])
    }
    block.skippedCount = 0
    if !staysOpen { console.modes.remove(block) }
  }

  /// Whether later input still belongs to a block.
  private func staysOpen(_ block: RefusedBlock) -> Bool {
    guard name == nil else { return !hasRefusedBlock }
    // A mere guess at what was meant must not hold the prompt.
    if isTyped, block.isMisspelled { return false }
    // A comparison on the built-in engines is let go, because its error usually asks for other
    // commands first.
    return block.holdsPrompt || !console.workbench.servers.connected.isEmpty
      || !isTyped && console.script.keepsGoing
  }
}
