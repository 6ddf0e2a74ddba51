import EngineAPI
import Rendering
import Workbench

/// What a mode shows in place of the usual panes: one pane for each of several consoles, and a
/// verdict under them. The time controls then drive those consoles together.
package struct SplitScreen {
  let sides: [(title: String, console: Console)]
  let verdict: () -> Figure

  /// What a side's pane shows: the view that was chosen last, or a default.
  func view(ofSide index: Int, chosen: [Watch.View]) -> Watch.View? {
    let workbench = sides[index].console.workbench
    let family = workbench.current.familyIndex
    let kind: Watch.Defaults =
      workbench.engines.isReplicated(family) || workbench.loads.hasLoad ? .family : .sessions
    return chosen.last ?? Watch.defaultViews(of: family, kind, in: workbench).first
  }
}
