import EngineAPI

/// A disk in a data folder. It records what the next process must know if this one is killed.
package protocol RecordingDisk: Disk {
  /// Notes how the files end, before their writes are acknowledged.
  func recordWrites()
  /// - Parameter unfinishedWork: a sentence that the next opening reports; nil once it is finished.
  func record(unfinishedWork: String?)
}

extension EngineHost {
  package var recordingDisk: (any RecordingDisk)? {
    configuration.hasCheapImages ? nil : disk as? any RecordingDisk
  }
}
