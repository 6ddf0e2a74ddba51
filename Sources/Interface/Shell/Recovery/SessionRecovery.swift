import EngineAPI
import Workbench

/// Keeps a copy of a prompt's unsaved data on disk, and opens those of ended sessions.
///
/// Invariants:
/// 1. A copy exists only while there are unsaved changes, and is written only between statements.
/// 2. Those of ended processes are bounded in number, size and age. The logs of 0.4.0 are not.
/// 3. Opening a copy removes none: it continues as this session's, whose earlier one is kept.
public final class SessionRecovery {
  static let countMax = 5
  static let ageSecondsMax = 30 * 86400
  private static let intervalNanoseconds: UInt64 = 1_000_000_000

  private unowned let console: Console
  let storage: any RecoveryStorage
  private(set) var copy: SessionCopy?
  private var image: WorkbenchImage?
  private var summary = SessionCopy.Summary()
  private var version: WorkbenchImage.Version
  private var updatedNanoseconds: UInt64 = 0
  private var hasFailed = false
  /// The sessions of the last `\recover list`, to which the next number refers.
  var listedPaths: [String]?
  /// Receives whether a copy of this session exists, after each attempt to write it.
  public var didUpdate: (_ hasCopy: Bool) -> Void = { _ in }

  public init(of console: Console, in storage: any RecoveryStorage) {
    self.console = console
    self.storage = storage
    version = WorkbenchImage.Version(of: console.workbench)
  }

  private var workbench: Workbench { console.workbench }

  // The start and the end of a session.

  /// Removes the expired copies.
  /// - Returns: a line that offers the newest session that ended unexpectedly, if there is one.
  public func begin() -> String? {
    let sessions = removeExpired()
    let index = sessions.indices.first { index in
      // A log stays after it has been recovered.
      if case .log(let hasExited) = sessions[index].content { return !hasExited && index == 0 }
      return SessionCopy(sessions[index])?.summary?.hasExited == false
    }
    guard let index, workbench.store.isInMemory else { return nil }
    return "\\recover\(index == 0 ? "" : " \(index + 1)") restores the data of a session that "
      + "ended unexpectedly.\n"
  }

  /// Writes the last copy.
  /// - Parameter hasExited: false after a signal, or if the terminal has gone.
  /// - Returns: a sentence that says where the unsaved changes are; nil if no copy has them.
  public func end(hasExited: Bool) -> String? {
    summary.hasExited = hasExited
    update()
    guard let copy else { return nil }
    if !copy.store.hasCopy { removeCopy() } else { _ = removeExpired(besides: copy) }
    guard !hasFailed else { return nil }
    let lacks = (image?.incompleteFamilies ?? []).map {
      "\nIt lacks the \($0) data that is not durable."
    }
    return "\\recover brings them back from the copy in \(copy.stored.path)." + lacks.joined()
  }

  /// - Parameter own: a copy that counts as the newest.
  /// - Returns: the remaining sessions.
  private func removeExpired(besides own: SessionCopy? = nil) -> [any StoredSession] {
    var (count, sizeBytes) = (own == nil ? 0 : 1, own?.stored.sizeBytes ?? 0)
    return storage.endedSessions().filter { stored in
      guard case .copy = stored.content else { return true }
      guard count < Self.countMax, stored.ageSeconds <= Self.ageSecondsMax,
        sizeBytes + stored.sizeBytes <= ImageStore.sizeBytesMax
      else {
        stored.remove()
        return false
      }
      count += 1
      sizeBytes += stored.sizeBytes
      return true
    }
  }

  // Writing.

  /// When ``updateIfDue()`` next has work; nil if the copy is current.
  public var millisecondsToUpdate: Int? {
    guard workbench.store.isInMemory, version != WorkbenchImage.Version(of: workbench) else {
      return nil
    }
    let passed = console.stopwatch.monotonicNanoseconds &- updatedNanoseconds
    return Int(Self.intervalNanoseconds - min(passed, Self.intervalNanoseconds) + 999_999)
      / 1_000_000
  }

  /// Updates the copy at most once a second, for scripts, loads and drivers.
  public func updateIfDue() {
    guard console.stopwatch.monotonicNanoseconds &- updatedNanoseconds >= Self.intervalNanoseconds,
      millisecondsToUpdate != nil
    else { return }
    update()
  }

  /// Brings the copy up to date. A lasting failure is reported once.
  public func update() {
    let earlier = exchange(&version, with: WorkbenchImage.Version(of: workbench))
    defer {
      updatedNanoseconds = console.stopwatch.monotonicNanoseconds
      didUpdate(copy?.store.hasCopy == true)
    }
    if workbench.folders.hasUnsavedForks, let copy, let image {
      // The new folder lacks the forks, so the copy stays as it is.
      self.copy = nil
      self.image = nil
      summary.hasExited = true
      try? copy.write(image, .init(of: console), summary)
      return console.printer.warn([
        Notice("the forks are not in the folder; in a later session, \\recover has them as of now")
      ])
    }
    guard workbench.folders.hasUnsavedChanges else { return removeCopy() }
    if earlier.data != version.data, let line = console.sittingLog.lastLocalLine {
      let words = line.unicodeScalars.prefix(200).split(whereSeparator: \.properties.isWhitespace)
      summary.lastChange = words.map { String(Substring($0)) }.joined(separator: " ")
    }
    do throws(EngineError) {
      try write()
      hasFailed = false
    } catch {
      copy?.store.noteOutdated()
      guard !exchange(&hasFailed, with: true) else { return }
      console.printer.warn([
        .warning(
          "\\recover will lack your latest changes: \(error.message)",
          hint: "`\\save DIR` keeps the data.")
      ])
      console.printer.errors.flush()
    }
  }

  private func write() throws(EngineError) {
    let image = try WorkbenchImage(of: workbench, after: image)
    self.image = image
    summary.contents = image.contents.joined(separator: ", ")
    do throws(DiskError) {
      if copy?.store.isDeleted == true { copy.take()?.stored.remove() }
      if copy == nil { copy = SessionCopy(try storage.create()) }
      try copy?.write(image, .init(of: console), summary)
    } catch { throw .device(error) }
  }

  private func removeCopy() {
    copy.take()?.stored.remove()
    image = nil
    hasFailed = false
  }

  // Opening.

  /// Replaces the workbench's data. After an error, nothing has changed.
  /// - Parameter source: the copy that has the image, which becomes this session's.
  /// - Returns: whether the replaced data stays in a copy.
  func open(_ image: WorkbenchImage, _ state: SessionCopy.ConsoleState, from source: SessionCopy?)
    throws(EngineError) -> Bool
  {
    summary.hasExited = true
    update()
    summary.hasExited = false
    try ImageOpening(image, in: workbench).run()
    state.apply(to: console)
    let isKept = copy != nil && !hasFailed
    copy = source
    self.image = nil
    hasFailed = false
    summary.lastChange = source?.summary?.lastChange ?? ""
    version = WorkbenchImage.Version(of: workbench)
    var line = SittingLine(.comment, "Here, \\recover replaced the data.")
    line.dependency = .recovered
    console.sittingLog.append(line)
    if case let count = image.omittedCount + state.omittedCount, count > 0 {
      workbench.notices.append(
        .warning("the copy lacks \(counted(count, "setting")) with a password"))
    }
    if source?.store.isOutdated == true {
      workbench.notices.append(
        .warning("the copy lacks the session's last changes, which could not be written"))
    }
    return isKept
  }
}
