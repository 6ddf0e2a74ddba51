/// The session's stateless components. Each wraps one reference, so creating it allocates nothing.
extension SQLSession {
  // MARK: - Catalog
  var printer: DefinitionPrinter { DefinitionPrinter(session: self) }
  var catalogEditor: CatalogEditor { CatalogEditor(session: self) }

  // MARK: - DDL
  var tables: TableCommands { TableCommands(session: self) }
  var alterTable: AlterTableCommand { AlterTableCommand(session: self) }
  var inheritance: InheritanceAlteration { InheritanceAlteration(session: self) }
  var partitions: PartitionCommands { PartitionCommands(session: self) }
  var temporaryTables: TemporaryTables { TemporaryTables(session: self) }
  var rewriter: TableRewriter { TableRewriter(session: self) }
  var views: ViewCommands { ViewCommands(session: self) }
  var indexes: IndexCommands { IndexCommands(session: self) }
  var indexBuilder: IndexBuilder { IndexBuilder(session: self) }
  var sequenceCommands: SequenceCommands { SequenceCommands(session: self) }
  var types: TypeCommands { TypeCommands(session: self) }
  var domains: DomainCommands { DomainCommands(session: self) }
  var casts: CastCommands { CastCommands(session: self) }
  var schemas: SchemaCommands { SchemaCommands(session: self) }
  var signals: SessionSignals { SessionSignals(session: self) }
  var databases: DatabaseCommands { DatabaseCommands(session: self) }
  var extensions: ExtensionCommands { ExtensionCommands(session: self) }
  var textSearch: TextSearchCommands { TextSearchCommands(session: self) }
  var renamer: RenameCommands { RenameCommands(session: self) }
  var dropper: DropCommand { DropCommand(session: self) }

  // MARK: - Routines
  var routineCommands: RoutineCommands { RoutineCommands(session: self) }
  var triggerCommands: TriggerCommands { TriggerCommands(session: self) }
  var namedEntries: NamedEntryCommands { NamedEntryCommands(session: self) }
  var statisticsObjects: StatisticsObjectCommands { StatisticsObjectCommands(session: self) }
  var publications: PublicationCommands { PublicationCommands(session: self) }
  var rules: RuleCommands { RuleCommands(session: self) }

  // MARK: - Security
  var roleSwitch: RoleSwitch { RoleSwitch(session: self) }
  var login: LoginRules { LoginRules(session: self) }
  var roleCommands: RoleCommands { RoleCommands(session: self) }
  var grants: GrantCommands { GrantCommands(session: self) }
  var owners: OwnerCommands { OwnerCommands(session: self) }
  var policies: PolicyCommands { PolicyCommands(session: self) }

  // MARK: - Connection
  var settingCommands: SettingCommands { SettingCommands(session: self) }
  var twoPhaseCommit: TwoPhaseCommit { TwoPhaseCommit(session: self) }
  var notifications: NotificationCommands { NotificationCommands(session: self) }
  var driver: DriverExecutor { DriverExecutor(session: self) }
  var results: ResultEncoder { ResultEncoder(session: self) }
}
