import EngineAPI
import Experiments
import Workbench

/// The copy of a session on disk: its ``WorkbenchImage``, and what its console knows.
final class SessionCopy {
  /// What `\recover list` shows.
  struct Summary {
    /// False if the process crashed, was killed or lost its terminal.
    var hasExited = false
    /// The families with data.
    var contents = ""
    var lastChange = ""
  }

  /// A console's variables, operations and listening tools.
  struct ConsoleState {
    var variables: [(name: String, value: VariableValue)] = []
    var operations: [(name: String, family: String, condition: String, text: String)] = []
    var listeners: [TerminalTools.Listener] = []
    /// The number of them that are left out, because they have a password.
    var omittedCount = 0
  }

  let stored: any StoredSession
  let store: ImageStore

  /// Fails for the log of release 0.4.0.
  init?(_ stored: any StoredSession) {
    guard case .copy(let disk) = stored.content else { return nil }
    self.stored = stored
    store = ImageStore(disk)
  }

  /// Nil if the manifest is damaged, or was written by a newer release.
  var summary: Summary? {
    try? store.readSummary()?.reading { (reader) throws(RecordError) in
      Summary(
        hasExited: try reader.flag(), contents: try reader.text(), lastChange: try reader.text())
    }
  }

  func write(_ image: WorkbenchImage, _ console: ConsoleState, _ summary: Summary) throws(DiskError)
  {
    var (head, state) = ([UInt8](), [UInt8]())
    head.append(flag: summary.hasExited)
    head.append(text: summary.contents)
    head.append(text: summary.lastChange)
    image.encode(to: &state)
    console.encode(to: &state)
    try store.write(image.disks, summary: head, state: state)
  }

  func read() throws(EngineError) -> (WorkbenchImage, ConsoleState) {
    let (disks, state) = try store.read()
    do throws(RecordError) {
      return try state.reading { (reader) throws(RecordError) in
        (try WorkbenchImage(from: &reader, disks: disks), try ConsoleState(from: &reader))
      }
    } catch {
      throw EngineError("corruption", .corruption, "'\(stored.path)' is damaged: \(error.reason)")
    }
  }
}

extension SessionCopy.ConsoleState {
  init(of console: Console) {
    let (script, workbench) = (console.script, console.workbench)
    for (name, value) in script.variables.typed {
      if PasswordText.removed(fromCommand: "\\set \(name) \(value.text)")
        == "\\set \(name) \(value.text)"
      {
        variables.append((name, value))
      } else {
        omittedCount += 1
      }
    }
    for (name, steps) in script.operations.sorted(by: { $0.key < $1.key }) {
      guard !steps.contains(where: { workbench.passwords.isIn($0.text) }) else {
        omittedCount += 1
        continue
      }
      operations += steps.map {
        (name, workbench.familyNames[$0.family], $0.condition.rawValue, $0.text)
      }
    }
    listeners = console.tools.listeners.filter {
      !workbench.passwords.isIn($0.poll ?? "") && !workbench.passwords.isIn($0.stop)
    }
  }

  /// The console keeps its other variables and operations.
  func apply(to console: Console) {
    let script = console.script
    for (name, value) in variables { script.variables.set(name, to: value) }
    for operation in operations { script.operations[operation.name] = [] }
    for (name, family, condition, text) in operations {
      guard let family = console.workbench.families.index(named: family),
        let condition = OperationStep.Condition(rawValue: condition)
      else { continue }
      script.operations[name]?.append(.init(condition: condition, family: family, text: text))
    }
    console.tools.restore(listeners)
  }

  fileprivate func encode(to bytes: inout [UInt8]) {
    bytes.append(number: omittedCount)
    bytes.append(list: variables) { bytes, variable in
      bytes.append(text: variable.name)
      bytes.append(text: variable.value.text)
      bytes.append(optional: variable.value.literal) { $0.append(text: $1) }
      bytes.append(flag: variable.value.isOpaque)
      bytes.append(text: variable.value.family)
    }
    bytes.append(list: operations) { bytes, step in
      for text in [step.name, step.family, step.condition, step.text] { bytes.append(text: text) }
    }
    bytes.append(list: listeners) { bytes, listener in
      bytes.append(text: listener.label)
      bytes.append(optional: listener.poll) { $0.append(text: $1) }
      bytes.append(text: listener.stop)
    }
  }

  fileprivate init(from reader: inout RecordReader) throws(RecordError) {
    omittedCount = try reader.number()
    for _ in 0..<(try reader.count()) {
      let name = try reader.text()
      var value = VariableValue(
        try reader.text(), literal: try reader.flag() ? reader.text() : nil,
        isOpaque: try reader.flag())
      value.family = try reader.text()
      variables.append((name, value))
    }
    for _ in 0..<(try reader.count()) {
      operations.append(try (reader.text(), reader.text(), reader.text(), reader.text()))
    }
    for _ in 0..<(try reader.count()) {
      listeners.append(
        .init(
          label: try reader.text(), poll: try reader.flag() ? reader.text() : nil,
          stop: try reader.text()))
    }
  }
}
