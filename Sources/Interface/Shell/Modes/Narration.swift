import EngineAPI
import Workbench

/// The state of a mode that writes the screen's text and chooses its panes, as a lesson does.
///
/// The text refers to printed results, so the screen prints every figure, does not lay results out
/// again, and shows passwords, which are examples. Commands do not take the window over.
package final class Narration {
  /// The panes that the mode has named.
  struct Panes {
    /// Each view with its arguments. They are resolved at every refresh, because a view such as
    /// `cluster` exists only after some of the step's statements.
    var names: [String]
    var families: [String]
    /// The panes that the last statements referred to instead of printing a view.
    var revealed: [Int] = []

    func views(in workbench: Workbench) -> [Watch.View] {
      names.map { name in
        (try? Watch.View(named: name, families: families, in: workbench))
          ?? Watch.View(familyIndex: workbench.current.familyIndex, topic: name, arguments: [])
      }
    }
  }

  /// The title of the transcript's box.
  let title: String
  /// The lines that stay above the prompt, such as a goal.
  package var footer: [String] = []
  /// Nil for the default panes.
  var panes: Panes?

  package init(title: String) { self.title = title }

  /// Why a named pane cannot be drawn now; nil if it can.
  package static func problem(withPane text: String, families: [String], in workbench: Workbench)
    -> String?
  {
    do throws(EngineError) {
      let view = try Watch.View(named: text, families: families, in: workbench)
      _ = try workbench.views.viewModel(
        of: view.topic, arguments: view.arguments, family: view.familyIndex)
      return nil
    } catch { return error.message }
  }
}

extension Watch.View {
  /// A view with its arguments, from the current family or else from one of `families`.
  init(named text: String, families: [String], in workbench: Workbench) throws(EngineError) {
    let words = text.split(separator: " ").map(String.init)
    let name = words.first ?? ""
    let known = ([name] + families.map { "\($0).\(name)" }).first {
      (try? workbench.views.findTopic($0)) != nil
    }
    let found = try workbench.views.findTopic(known ?? name)
    self.init(
      familyIndex: found.familyIndex, topic: found.topic.name,
      arguments: try workbench.views.arguments(Array(words.dropFirst()), of: found))
  }
}
