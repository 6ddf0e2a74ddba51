import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Views that are redrawn after each statement, with their changes marked.
///
/// A script run during a watch counts as one statement, so a thousand inserts cause one redraw at
/// the end. A script that sets its own watch redraws after each of its statements.
struct Watch {
  struct View {
    var familyIndex: Int
    var topic: String
    var arguments: [String]
    /// What `\watch` printed last, and where it is in the view's items.
    var lines: [String] = []
    var browser = ViewBrowser()

    var name: String { ([topic] + arguments).joined(separator: " ") }

    /// Nil for the view of an engine.
    var shared: WorkbenchView? { WorkbenchView(rawValue: topic) }

    /// A watched object, such as an expired key, may be missing for a while, so an error is drawn
    /// as a figure.
    /// - Parameters:
    ///   - isAwaited: whether a lesson is about to create the object.
    ///   - mayWait: false for the last known state of a real server.
    func figure(in workbench: Workbench, isAwaited: Bool = false, mayWait: Bool = true) -> Figure {
      do throws(EngineError) {
        if !mayWait, shared == nil, let server = workbench.servers.chosen(of: familyIndex)?.engine {
          return try server.latestViewModel(of: topic, arguments: arguments)?.figure()
            ?? .text("Waiting for \(server.connection.endpoint).")
        }
        return try workbench.views.viewModel(of: topic, arguments: arguments, family: familyIndex)
          .figure()
      } catch {
        if isAwaited { return .text("Nothing to show yet.") }
        let advice = workbench.servers.chosen(of: familyIndex) == nil ? nil : error.hint
        return .text("\(topic): \(error.message)" + (advice.map { ". \($0)" } ?? ""))
      }
    }
  }

  /// The set of default panes to show for a family.
  enum Defaults {
    case family, sessions
  }

  /// The number of items that are printed for a view.
  static let rowCount = 10

  var views: [View] = []
  /// Set if `views` follows the current family, as `\panes` does without a terminal.
  var defaults: Defaults?
  /// The script nesting depth at which the watch was set.
  var runDepth = 0

  /// Reads names of views, each with its arguments. A word that is no view is an argument.
  /// - Parameter prefersArguments: a view that takes arguments then gets all remaining words.
  static func views(named words: [String], in workbench: Workbench, prefersArguments: Bool = false)
    throws(EngineError) -> [View]
  {
    var typed: [(found: ViewCatalog.FoundTopic, words: [String])] = []
    for word in words {
      guard let last = typed.last else {
        typed.append((try workbench.findTopicInAnyFamily(word), []))
        continue
      }
      if !prefersArguments || last.found.topic.syntax.isEmpty,
        let found = try? workbench.views.findTopic(word)
      {
        typed.append((found, []))
      } else {
        typed[typed.count - 1].words.append(word)
      }
    }
    return try typed.map { (found, words) throws(EngineError) in
      View(
        familyIndex: found.familyIndex, topic: found.topic.name,
        arguments: try workbench.views.arguments(words, of: found))
    }
  }

  var isOn: Bool { !views.isEmpty || defaults != nil }

  /// The default panes of a family in its current topology.
  static func defaultViews(of familyIndex: Int, _ kind: Defaults, in workbench: Workbench) -> [View]
  {
    guard workbench.families.indices.contains(familyIndex),
      let topics = (try? workbench.engines.viewedHost(familyIndex))?.engine.topics
    else { return [] }
    func ranked(by rank: (Topic) -> Int?) -> [Topic] {
      topics.filter { rank($0) != nil }.sorted { rank($0) ?? 0 < rank($1) ?? 0 }
    }
    // A cluster lists the views of its nodes' engines, too, but its own panes replace theirs.
    let own = ranked { workbench.views.isNodeView($0.name, of: familyIndex) ? nil : $0.pane }
    let nodes = ranked { workbench.views.isNodeView($0.name, of: familyIndex) ? $0.pane : nil }
    var chosen = kind == .sessions ? ranked(by: \.sessionPane) : []
    if chosen.isEmpty { chosen = own.count > 1 ? own : Array((own + nodes).prefix(2)) }
    if chosen.isEmpty { chosen = Array(topics.prefix(1)) }
    var names = chosen.map(\.name)
    if kind == .family, familyIndex == workbench.current.familyIndex, workbench.loads.hasLoad {
      if let pane = workbench.loads.activitySupport?.pane, workbench.loads.serverLoad == nil {
        let storage = "\(workbench.families[familyIndex].name).\(pane)"
        names.removeAll { $0 == storage }
        names.insert(storage, at: workbench.engines.isReplicated(familyIndex) ? names.count : 0)
      }
      names.insert(WorkbenchView.load.rawValue, at: 0)
    }
    return names.map { View(familyIndex: familyIndex, topic: $0, arguments: []) }
  }
}

extension Console {
  package func stopWatching() { watch = Watch() }

  /// `--panes`: opens the screen, or watches the default views where there is none.
  public func showDefaultPanes() {
    if let screen { screen.open() } else { watch = Watch(defaults: .family, runDepth: 1) }
  }

  /// Redraws the watched views that have changed.
  func showWatched() {
    notify(.willShowWatched)
    guard script.runDepth <= watch.runDepth, screen?.isOpen != true else { return }
    if let defaults = watch.defaults {
      let old = watch.views
      watch.views = Watch.defaultViews(of: workbench.current.familyIndex, defaults, in: workbench)
        .map { view in old.first { $0.name == view.name } ?? view }
    }
    var marked = printer.presentation
    // Reserve one column for the change marks.
    marked.width -= 1
    defer { itemRecorders.clearMarks() }
    for (index, view) in watch.views.enumerated() {
      if let lines = itemLines(ofViewAt: index, Renderer(marked)) {
        let unmarked = lines.map { String($0.dropFirst()) }
        guard unmarked != view.lines || lines.contains(where: { $0.first != " " }) else { continue }
        for line in lines { printer.target.write(line == " " ? "\n" : line + "\n") }
        watch.views[index].lines = unmarked
        continue
      }
      let lines = Renderer(marked).lines(of: view.figure(in: workbench))
      guard lines != view.lines else { continue }
      for line in FrameDiff.marked(from: view.lines, to: lines) {
        printer.target.write(line + "\n")
      }
      watch.views[index].lines = lines
    }
  }

  /// The marked lines of a view that lists items; nil for any other view.
  private func itemLines(ofViewAt index: Int, _ renderer: Renderer) -> [String]? {
    guard let source = try? ItemSource(watch.views[index], in: workbench, recorders: itemRecorders)
    else { return nil }
    let count = Watch.rowCount
    var browser = watch.views[index].browser
    browser.browser.beginStep()
    let window = try? browser.window(of: source, .touched, pageCount: count, visibleCount: count)
    watch.views[index].browser = browser
    return window.map { renderer.markedLines(of: $0.visiblePart(rowCount: count)) }
  }
}
