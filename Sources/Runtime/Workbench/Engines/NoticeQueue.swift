import EngineAPI

/// Reports of what the running command has discarded or restarted, until the shell shows them.
package final class NoticeQueue {
  package private(set) var pending: [Notice] = []

  package func append(_ notice: Notice) { pending.append(notice) }

  package func append(contentsOf notices: [Notice]) { pending += notices }

  /// Removes all notices.
  @discardableResult
  package func take() -> [Notice] { exchange(&pending, with: []) }
}
