import EngineAPI
import Rendering
import Workbench

/// What a mode shows in place of the usual panes: one pane for each of several consoles, and a
/// verdict under the prompt. The time controls then drive those consoles together.
package struct SplitScreen {
  let sides: [(title: String, console: Console)]
  /// The verdict with and without its evidence, for a window of some height.
  let verdict: (_ windowRows: Int) -> (whole: Figure, brief: Figure)
  /// A side's pane under a load; nil without a load.
  let loadPanel: (_ side: Int, _ room: Area) -> Figure?

  /// What a side's pane shows: the view that was chosen last, or a default.
  func view(ofSide index: Int, chosen: [Watch.View]) -> Watch.View? {
    let workbench = sides[index].console.workbench
    let family = workbench.current.familyIndex
    let kind: Watch.Defaults =
      workbench.engines.isReplicated(family) || workbench.loads.hasLoad ? .family : .sessions
    return chosen.last ?? Watch.defaultViews(of: family, kind, in: workbench).first
  }

  /// The verdict, without its evidence if that would take too much of the window.
  func verdict(in body: Area, windowRows: Int, isZoomed: Bool) -> Figure {
    let (whole, brief) = verdict(windowRows)
    let rows = Pane(whole, title: "").layOut(in: body, usesASCII: false)
    return isZoomed || rows <= max(body.rows * 2 / 5, body.rows - 13) ? whole : brief
  }
}
