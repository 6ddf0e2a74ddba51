import EngineAPI
import Rendering
import Shell

/// What stages are made of: handed in by the program.
public struct SandboxConfiguration {
  var families: [Family]
  var budget: StatementBudget
  var callDepthMax: Int
  var files: any FileStore
  /// How answers are written. Tests and pages have that of a plain terminal, 80 columns wide.
  var presentation: Presentation

  public init(
    families: [Family], budget: StatementBudget, callDepthMax: Int, files: any FileStore,
    presentation: Presentation = SandboxConfiguration.page
  ) {
    self.families = families
    self.budget = budget
    self.callDepthMax = callDepthMax
    self.files = files
    self.presentation = presentation
  }

  /// How answers stand on a lesson's page.
  public static var page: Presentation { Presentation(format: .aligned, isTerminal: true) }
}
