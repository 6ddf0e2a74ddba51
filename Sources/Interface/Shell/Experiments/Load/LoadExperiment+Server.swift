import EngineAPI
import EngineHost
import Experiments
import Topologies
import Workbench

/// `\load there`.
extension LoadExperiment {
  /// Starts a load on the current family's server.
  /// - Returns: a message for the user.
  func startAtServer(_ definition: LoadDefinition, at console: Console?) throws(EngineError)
    -> String
  {
    var definition = definition
    let index = workbench.current.familyIndex
    guard let server = workbench.servers.server(of: index) else {
      throw .notConnected(workbench.current.family?.name ?? "")
    }
    // A load that has ended is replaced, unless it has left data behind.
    let running = server.load.flatMap { $0.isRunning || $0.data != nil ? $0 : nil }
    guard running?.sendingCount ?? 0 < LoadRunner.loadCountMax else {
      throw .usage("at most \(LoadRunner.loadCountMax) loads can run at once")
    }
    let typed = definition.statement
    guard [nil, .register].contains(definition.name), definition.total == nil,
      definition.readRoute == nil
    else {
      throw .usage(
        "a real server takes only the register workload or a statement, without total= and reads=",
        hint: "`\\connect here` returns to the built-in engine, which takes all of them.")
    }
    guard !typed.isEmpty || running?.data == nil else {
      throw .usage("the server has a default load already", hint: "`\\load off` ends it.")
    }
    // The user's statements must keep going where they went before.
    defer { try? workbench.servers.choose(server: server.isChosen) }
    try workbench.servers.choose(server: true)
    let current = try workbench.currentSession()
    let background = try server.engine.background(like: current.session)
    guard running?.server.hasSameTarget(as: background) != false else {
      throw .usage(
        "the running load has another database, user or settings than this session",
        hint: "The loads on a server share those. `\\load off` ends the running load.")
    }
    let endpoint = server.engine.connection.endpoint
    let load =
      if let running { running } else {
        try ServerLoad(on: background, at: endpoint, of: server.host.family)
      }
    (definition.sessionSetup, definition.sessionState) = background.localSetup
    // The default load needs a connection for its reads, and one for its writes.
    definition.connectionCountMax = try load.poolSize(
      wanted: definition.clientCount.map { typed.isEmpty ? max(2, $0) : $0 })
    if typed.isEmpty {
      try addDefaultRequests(to: &definition, of: load, server.host.family, through: background)
    } else {
      try addStatement(to: &definition, in: current, console)
    }
    if let count = definition.keyCount { definition.workload.keyCount = count }
    workbench.servers.set(load, ofServer: index)
    try load.start(definition)
    let data = load.data.map {
      ": reads and writes.\nIts data is \($0.name), which \\load off removes"
    }
    return "Sending \(counted(definition.rate, "request")) a second to \(endpoint)"
      + (typed.isEmpty ? data ?? "" : "")
      + ".\nIt opens at most \(counted(definition.connectionCountMax, "connection"))."
      + (server.isChosen
        ? "" : "\nYou are still on the built-in engine. `\\connect there` shows it.")
  }

  private func addDefaultRequests(
    to definition: inout LoadDefinition, of load: ServerLoad, _ family: Family,
    through background: any BackgroundServer
  ) throws(EngineError) {
    definition.workload = try family.workload(named: .register)
    definition.writesNewKeys = definition.keyCount == nil && !definition.isSkewed
    let data = try load.makeData(
      keyCount: definition.keyCount ?? LoadRunner.newKeyCountMax,
      connectionCount: definition.connectionCountMax, through: background)
    definition.workload.operations = [.write([data.requests.write]), .read([data.requests.read])]
  }

  /// - Returns: a message for the user.
  func stop(_ load: ServerLoad) throws(EngineError) -> String {
    guard load.isRunning || load.data != nil else { return "No load is running." }
    let name = load.data?.name
    try load.finish(workbench.interrupt)
    return "The load is off" + (name.map { ", and \($0) is removed" } ?? "")
      + ".\n`\\view load` shows its results."
  }
}
