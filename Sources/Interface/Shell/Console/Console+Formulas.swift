import EngineAPI
import ImportExport
import Rendering

extension Console {
  /// Writes a result. In the `csv` format, it then warns about cells that a spreadsheet would
  /// evaluate.
  func renderCheckingFormulas(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    guard presentation.format == .csv, case .rows(let source) = outcome,
      source.columns.first?.kind != .line
    else { return try renderer.render(outcome, to: output) }
    var formulas = FormulaCheck()
    formulas.add(header: source.columns)
    let rows = ObservedRows(source) { formulas.add($0, source.columns) }
    try renderer.render(.rows(rows), to: output)
    warn(formulas.notices)
  }

  /// Writes notices to standard error, after the results so far.
  func warn(_ notices: [String]) {
    guard !notices.isEmpty else { return }
    output.flush()
    errorRenderer.render(noticesOf: .tag("", notices: notices), to: errors)
    errors.flush()
  }
}
