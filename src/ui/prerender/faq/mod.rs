//! The FAQ: a static page for each question, and their list.

mod animation;
mod diagram;
mod list;
mod question;

pub(super) use diagram::draw_plain_cluster;

use super::content::SiteContent;
use super::static_page::StaticPage;

/// Renders all FAQ pages in the current language.
pub(super) async fn render_pages(content: &SiteContent) -> Vec<StaticPage> {
    let mut pages = vec![list::list_page(content).render().await];
    for group in &content.faq {
        for item in &group.items {
            let draft = question::question_page(item, group.title.get(), content).await;
            pages.push(draft.render().await);
        }
    }
    pages
}
