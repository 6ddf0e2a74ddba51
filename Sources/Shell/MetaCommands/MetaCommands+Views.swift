import Core
import Hosting
import Rendering

extension MetaCommand {
  static let viewCommands: [MetaCommand] = [
    MetaCommand(
      name: "view", aliases: ["inspect"], group: .views,
      syntax: "[NAME [ARGUMENT …]] [--json | --live]",
      summary: "draw what an engine remembers; alone lists what can be drawn",
      details: [
        "NAME is a topic of the current family (`keyspace`) or of any (`kv.keyspace`).",
        "`\\view FAMILY` lists the views of that family.",
        "`--json` gives the state itself; `--live` keeps it drawn until a key is pressed.",
      ], argument: .topic
    ) { (call) throws(EngineError) in try ViewCommand.run(call) },
    MetaCommand(
      name: "watch", group: .views, syntax: "NAME … | SECONDS | off",
      summary: "draw views again after each statement, with what has changed marked",
      details: [
        "`~` marks a line that changed, `+` a new one. `\\watch` alone lists what is watched.",
        "A file that is run meanwhile counts as one statement.",
        "A number runs the last statement again every so many seconds, until Ctrl-C.",
      ],
      examples: [
        .init("\\watch keyspace", "after each statement"), .init("\\watch off", "ends it"),
      ],
      argument: .topic
    ) { (call) throws(EngineError) in try ViewCommand.watch(call) },
    MetaCommand(
      name: "why", group: .views,
      summary: "the path that the last statement took, in whichever family"
    ) { (call) throws(EngineError) in
      try call.expect(0...0)
      try call.workbench.expectOwnEngine(call.workbench.currentFamilyIndex)
      guard let why = call.workbench.why() else { return .said("nothing has been run yet") }
      call.workbench.lastSight = .why
      return .view(name: "why", why)
    },
    MetaCommand(
      name: "prove", group: .views,
      summary: "try what the last view or \\why said, in a copy",
      details: [
        "A view ends with what follows from it (`so: …`). This does what would show it: cuts the "
          + "power, commits in one session and sees who goes on, inserts the next key.",
        "All of it happens in a copy in memory: nothing here changes.",
      ],
      examples: [.init("\\prove", "behind `\\view wal`: what a power cut would lose")]
    ) { (call) throws(EngineError) in
      try call.expect(0...0)
      return try call.workbench.prove()
    },
  ]
}

/// `\view` and `\watch`.
private enum ViewCommand {
  static func run(_ call: MetaCall) throws(EngineError) -> Outcome? {
    var words = call.arguments
    let wantsJSON = remove("--json", from: &words)
    let isLive = remove("--live", from: &words)
    if let option = words.first(where: { $0.hasPrefix("--") }) {
      throw .usage(
        "there is no option '\(option)'",
        hint: NearestName.hint(option, among: ["--json", "--live"]))
    }
    guard let name = words.first else { return try ViewList(call).ofOpenFamilies() }
    if words.count == 1, let family = call.workbench.families.index(named: name),
      (try? call.workbench.findTopic(name)) == nil
    {
      return try ViewList(call).of(family: family)
    }
    let found = try call.workbench.findTopic(name)
    let arguments = Array(words.dropFirst())
    let workbench = call.workbench
    let snapshot = try workbench.snapshot(
      of: found.topic.name, arguments: arguments, family: found.familyIndex)
    if wantsJSON { return .json(JSON(reflecting: snapshot)) }
    workbench.lastSight = .topic(
      found.topic.name, arguments: arguments, familyIndex: found.familyIndex)
    if isLive, let console = call.console, let showLive = console.showLive {
      showLive {
        let live = try? workbench.snapshot(
          of: found.topic.name, arguments: arguments, family: found.familyIndex)
        return console.renderer.lines(of: (live ?? snapshot).figure())
      }
      return nil
    }
    return .view(name: found.topic.name, snapshot)
  }

  static func watch(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let console = try call.needConsole()
    switch call.arguments {
    case []:
      let names = console.watch.views.map(\.topic).joined(separator: ", ")
      return .said(names.isEmpty ? "nothing is watched" : "watched: \(names)")
    case ["off"]:
      console.watch.views = []
      return nil
    case let words where words.count == 1 && Double(words[0]) != nil:
      guard let last = console.lastStatement else {
        throw .usage(
          "there is no statement to repeat", hint: "\\watch \(words[0]) stands behind one")
      }
      _ = try console.repeat(last.text.span, every: words[0], in: last.conversation, at: nil)
      return nil
    default: break
    }
    var views: [Watch.View] = []
    for word in call.arguments {
      // A word that names no topic is an argument of the topic before it.
      do throws(EngineError) {
        let found = try call.workbench.findTopic(word)
        views.append(
          Watch.View(familyIndex: found.familyIndex, topic: found.topic.name, arguments: []))
      } catch {
        guard let last = views.indices.last else { throw error }
        views[last].arguments.append(word)
      }
    }
    console.watch = Watch(views: views, runDepth: console.runDepth)
    console.showWatched()
    return nil
  }

  private static func remove(_ option: String, from words: inout [String]) -> Bool {
    let count = words.count
    words.removeAll { $0 == option }
    return words.count < count
  }
}
