import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// The items of a view at one instant, with the recorder of their engine.
struct ItemSource {
  var list: ItemList
  var recorder: ItemRecorder?

  /// - Parameters:
  ///   - recorders: if given, the engine reports the items that it touches from now on.
  ///   - columns: the width of the pane that shows the items, if any.
  /// - Returns: nil if the view is only a drawing, or has nothing to list.
  init?(_ view: Watch.View, in workbench: Workbench, recorders: ItemRecorders?, columns: Int? = nil)
    throws(EngineError)
  {
    if view.shared == .requests {
      list = try workbench.views.requestList(columns: columns)
      return
    }
    guard
      let (engine, arguments) = try workbench.views.browsableEngine(
        for: view.topic, arguments: view.arguments, family: view.familyIndex)
    else { return nil }
    recorders?.attach(to: engine)
    guard let list = try engine.itemList(of: view.topic, arguments: arguments) else { return nil }
    self.list = list
    recorder = engine.itemRecorder
    let cluster = try workbench.engines.host(view.familyIndex).engine as? ClusterEngine
    if let words = cluster?.correctedConclusion(of: view.topic, arguments: view.arguments) {
      self.list.panel.consequence = words
    }
    if let node = workbench.views.shownNode(
      of: view.topic, arguments: view.arguments, family: view.familyIndex)
    {
      self.list.panel.subject += (list.panel.subject.isEmpty ? "@" : " @") + node
    }
  }
}

/// The engines that report touched items, because a pane or `\watch` shows them.
final class ItemRecorders {
  private struct Entry {
    weak var engine: (any BrowsableEngine)?
  }

  private var entries: [Entry] = []

  func attach(to engine: any BrowsableEngine) {
    guard engine.itemRecorder == nil else { return }
    engine.itemRecorder = ItemRecorder()
    entries = entries.filter { $0.engine != nil } + [Entry(engine: engine)]
  }

  /// Lets statements run at full speed again.
  func detachAll() {
    for entry in entries { entry.engine?.itemRecorder = nil }
    entries = []
  }

  func clearMarks() {
    for entry in entries { entry.engine?.itemRecorder?.removeAll() }
  }

  func clearMarksAtNextReport() {
    for entry in entries { entry.engine?.itemRecorder?.removeAllAtNextReport() }
  }
}

/// An ``ItemBrowser`` that notices when `\undo` or `\crash` replaces its engine.
struct ViewBrowser {
  var browser = ItemBrowser()
  private var recorder: ItemRecorder?

  mutating func noteNoItems(in view: Watch.View, of workbench: Workbench) {
    let found = try? workbench.views.browsableEngine(
      for: view.topic, arguments: view.arguments, family: view.familyIndex)
    recorder = found?.0.itemRecorder
    browser.noteEmptiness()
  }

  mutating func window(
    of source: ItemSource, _ request: ItemBrowser.Request, pageCount: Int, visibleCount: Int
  ) throws(EngineError) -> ItemWindow {
    if source.recorder !== recorder { browser.forgetLogEnd() }
    recorder = source.recorder
    return try browser.window(
      of: source.list, request, marks: recorder, pageCount: pageCount, visibleCount: visibleCount)
  }
}
