//! Which resource types hold data, and which settings guard it.
//!
//! `catalog` looks up a [`ResourceType`] in the tables of `data/impact/`, whose schema is in `facts`.
//! `cloud_control` and `spelling` match the names that other tools use for the same types and attributes.

mod catalog;
mod cloud_control;
mod facts;
mod spelling;

pub use catalog::{ResourceType, data_of_type};
pub use facts::{
    Category, Disposal, GUARDS, Guard, LossTrigger, LossyUpdate, MigrationStep, NameReuse, SettingTest,
    StepCondition, TYPES,
};
pub use spelling::{is_same_name, name_hash};
