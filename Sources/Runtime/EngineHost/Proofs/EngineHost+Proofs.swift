import EngineAPI

extension EngineHost {
  /// Selects a part of an engine, such as one node of a cluster, with its open sessions. For an
  /// experiment that starts with a power cut, it gets the running engine and must not change it.
  public typealias Isolation =
    (any Engine, Environment) throws(EngineError) -> (engine: any Engine, sessionNames: [String])

  /// Runs an experiment on a copy of the engine, with its own virtual clock.
  /// - Parameters:
  ///   - isolate: nil to test the whole engine.
  ///   - brief: formats an outcome on one line, in the format of ``Experiment/Step/due``.
  public func run(
    _ experiment: Experiment, for words: String, isolating isolate: Isolation? = nil,
    brief: @escaping (Outcome) throws(EngineError) -> String
  ) throws(EngineError) -> Proof {
    let clock = VirtualClock(startMilliseconds: configuration.clock.nowMilliseconds)
    var copyConfiguration = configuration
    copyConfiguration.clock = WorkbenchClock(virtual: clock)
    copyConfiguration.steps = StepNumbers()
    let whole: EngineHost
    switch experiment.start {
    case .copy: whole = try copied(as: copyConfiguration)
    case .beforeLast: whole = try copied(as: copyConfiguration, at: journal.beforeLastStatement)
    case .powerCut where isolate != nil: whole = self
    case .powerCut:
      let left: DiskImage
      do throws(DiskError) { left = try disk.imageAfterCrash() } catch { throw .device(error) }
      whole = try EngineHost(copyConfiguration, disk: MemoryDisk(left))
    }
    defer { if whole !== self { whole.dropSessions() } }
    var copy = whole
    if let isolate {
      var names: [String] = []
      copyConfiguration.journalDisabledReason = "an experiment has no undo history"
      copy = try EngineHost(copyConfiguration, disk: MemoryDisk()) {
        (environment) throws(EngineError) in
        let part = try isolate(whole.engine, environment)
        names = part.sessionNames
        return part.engine
      }
      for name in names { _ = try copy.hostedSession(named: name) }
    }
    defer { copy.dropSessions() }
    let runner = ExperimentRunner(host: copy, clock: clock, brief: brief)
    let lines = try experiment.steps.map { (step) throws(EngineError) in
      try runner.line(step)
    }
    return Proof(
      family: family.name, words: words, lines: Self.setupLines(of: experiment) + lines)
  }
}

extension EngineHost {
  /// The setup that precedes the first step.
  private static func setupLines(of experiment: Experiment) -> [Proof.Line] {
    let (step, found) =
      switch experiment.start {
      case .copy: ("", "")
      case .beforeLast: ("\\rewind 1", "state before the last statement")
      case .powerCut: ("\\crash", "power failure and restart")
      }
    return step.isEmpty ? [] : [Proof.Line(session: "", step: step, found: found)]
  }
}

extension UndoHistory {
  /// The position before the last typed statement; nil if it has been dropped. Undo steps are not
  /// used, because one step may be a whole file.
  var beforeLastStatement: Position? {
    var position = end
    while position.segment >= 0 {
      while position.event > 0 {
        position.event -= 1
        if event(at: position)?.isStep == true { return position }
      }
      position.segment -= 1
      if position.segment >= 0 { position.event = segments[position.segment].offsets.count }
    }
    return nil
  }
}

/// The environment in which an experiment's steps run.
private struct ExperimentRunner {
  let host: EngineHost
  let clock: VirtualClock
  let brief: (Outcome) throws(EngineError) -> String

  func line(_ step: Experiment.Step) throws(EngineError) -> Proof.Line {
    var (session, text) = ("", "")
    var found: String
    switch step.action {
    case .run(let statement, let name):
      (session, text) = (name, statement)
      found = response(to: statement, in: name)
    case .look(let topic, let arguments, let value):
      text = (["\\view", topic] + arguments).joined(separator: " ") + ": \(value)"
      found = self.value(at: value) { () throws(EngineError) in
        try host.engine.viewModel(of: topic, arguments: arguments)
      }
    case .why(let name, let value):
      (session, text) = (name, "\\why: \(value)")
      found = self.value(at: value) { host.existingSession(named: name)?.session.why() }
    case .pass(let milliseconds):
      text = "\\clock +\(milliseconds)ms"
      clock.advance(byMilliseconds: milliseconds)
      found = result { () throws(EngineError) in
        try host.advance()
        return ""
      }
    case .housekeeping(let task):
      text = Self.command(for: task)
      found = result { () throws(EngineError) in try brief(try host.perform(task)) }
    case .close(let name):
      (session, text) = (name, "\\close")
      host.existingSession(named: name).map(host.close)
      found = ""
    }
    let events = host.takeEvents().map(describe)
    found = ([found].filter { !$0.isEmpty } + events).joined(separator: "; ")
    return Proof.Line(session: session, step: text, due: step.due, found: found)
  }

  private static func command(for task: MaintenanceTask) -> String {
    switch task {
    case .checkpoint: "\\checkpoint"
    case .flush: "\\flush"
    case .compact(let oneStep): oneStep ? "\\compact step" : "\\compact"
    }
  }

  private func response(to statement: String, in session: String) -> String {
    result { () throws(EngineError) in
      let hosted = try host.hostedSession(named: session)
      // Flush as the prompt does, because engines collect more statistics in interactive use.
      try host.flushBuffers()
      let bytes = Array(statement.utf8)
      return try text(of: try host.execute(bytes.span, in: hosted))
    }
  }

  private func text(of outcome: Outcome) throws(EngineError) -> String {
    if case .blocked = outcome { return "waits" }
    if case .reply(.error(let text)) = outcome { return "error \(text.prefix { $0 != " " })" }
    return try brief(outcome)
  }

  private func result(_ work: () throws(EngineError) -> String) -> String {
    do throws(EngineError) { return try work() } catch { return "error \(error.code)" }
  }

  private func value(at path: String, of viewModel: () throws(EngineError) -> (any ViewModel)?)
    -> String
  {
    result { () throws(EngineError) in
      guard let viewModel = try viewModel() else { return "nothing" }
      return JSON(reflecting: viewModel).value(at: path) ?? "no \(path)"
    }
  }

  private func describe(_ event: HostEvent) -> String {
    switch event {
    case .finished(let hosted, .success): "\(hosted.name) resumes"
    case .finished(let hosted, .failure(let error)):
      "\(hosted.name) fails with \(error.code)"
    case .pushed(let hosted, _): "\(hosted.name) gets a message"
    }
  }
}

extension JSON {
  /// The value at a path, as text; nil if there is none. A path has member names, element indexes,
  /// and `count` for the number of elements.
  fileprivate func value(at path: String) -> String? {
    var node = self
    for part in path.split(separator: ".") {
      switch node {
      case .array(let elements):
        if part == "count" { return "\(elements.count)" }
        guard let index = Int(part), elements.indices.contains(index) else { return nil }
        node = elements[index]
      case .object(let members):
        guard let member = members.first(where: { $0.name == part }) else { return nil }
        node = member.value
      default: return nil
      }
    }
    switch node {
    case .string(let text): return text
    case .null: return "none"
    default: return node.serialized()
    }
  }
}
