import EngineAPI
import Rendering
import Workbench

/// A pane with the view that it shows.
struct PaneSlot {
  var name: String
  var pane: Pane
  /// Nil for a playback.
  var view: Watch.View?
  /// The side of a split screen that the view is of.
  var side: (title: String, workbench: Workbench)?
  var browser = ViewBrowser()
  /// Whether the pane shows the figure that `\view` prints, although the view can list items.
  var showsFigure = false
  /// Whether the view combines several others.
  var isCombined = false
  /// Whether the mouse wheel has scrolled the pane away from its first row.
  var isScrolledByWheel = false

  /// The view's name without its family.
  var shortName: String? { view?.topic.split(separator: ".").last.map(String.init) }

  /// The position in the view's items.
  var items: ItemBrowser {
    get { browser.browser }
    set { browser.browser = newValue }
  }

  /// A side's panel has the side's title.
  func titled(_ panel: Figure.Panel) -> Figure.Panel {
    guard let side else { return panel }
    var titled = panel
    titled.title = side.title
    titled.subject = panel.title
    return titled
  }

  func titled(_ figure: Figure) -> Figure {
    if case .panel(let panel) = figure { .panel(titled(panel)) } else { figure }
  }
}
